#pragma once

#include <cstdint>
#include <string>

namespace brokerscope {

// The selected group of the Groups page, and whether the page may select another by itself. A group that the user
// selected or that a link requested is never replaced. Times are ms on the clock of the source.
class GroupSelection {
public:
    // How long an automatically selected group may be replaced: consumers that start with the window need time to join.
    static constexpr std::int64_t kProvisionalMs = 60'000;

    struct Listing {
        bool isLive = false;
        bool hasMembers = false;  // in any group
    };

    const std::string& group() const { return m_group; }          // empty: none
    const std::string& requested() const { return m_requested; }  // not listed yet; empty: none
    bool isAllGroups() const { return m_isAllGroups; }            // then there is no group()
    bool isAutomatic() const { return m_isAutomatic; }

    // An empty name selects all groups. False: it was selected already, and nothing changed.
    bool select(const std::string& group);
    void clear();  // a request stays for the next source
    // A group that is not listed is remembered; an empty name withdraws the request.
    void request(const std::string& group, bool isListed);

    // Whether the page should select the most active group now.
    bool needsAutomatic(Listing listing, std::int64_t nowMs) const;
    // Marks the selected group as the page's own choice. On a live source without members, that is provisional.
    void markAutomatic(Listing listing, std::int64_t nowMs);
    void makeProvisional(std::int64_t nowMs) { m_provisionalUntilMs = nowMs + kProvisionalMs; }

private:
    void markExplicit();

    std::string m_group;
    std::string m_requested;
    bool m_isAllGroups = false;
    bool m_isAutomatic = false;
    std::int64_t m_provisionalUntilMs = 0;
};

}  // namespace brokerscope
