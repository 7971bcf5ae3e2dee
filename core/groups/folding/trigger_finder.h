#pragma once

#include "core/groups/folding/timeline_state.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope {

// Finds why a group rebalances, and why a member is gone, out of what was seen just before. Not thread safe.
class TriggerFinder {
public:
    // Always inferred; the words say from what.
    struct Guess {
        GroupReason reason = GroupReason::Unknown;
        std::string words;
    };

    // How long before a rebalance its reason may lie.
    static constexpr std::int64_t kLookBackMs = 2'000;
    // How long after its beginning a reason that nobody saw may still come, from a source that is slower.
    static constexpr std::int64_t kLookAheadMs = 5'000;
    static constexpr std::size_t kMostHints = 100;

    explicit TriggerFinder(TimelineState& state) : m_state(state) {}

    void hint(TriggerHint hint);
    // At the time of the event, and with its evidence. A weak one is inferred.
    void hint(const GroupEvent& event, GroupReason reason, MemberIndex member, const std::string& words = {},
              bool isWeak = false);
    // What a member does again and again, and what shows once that it lived.
    void sign(MemberIndex member, std::int64_t timeMs);
    void lived(MemberIndex member, std::int64_t timeMs);
    // It went between the two moments. Unknown where nothing tells it.
    Guess whyGone(const MemberCell& cell, std::int64_t fromMs, std::int64_t toMs) const;
    // Reasons that lie in reach, each given once: oldest first, those of the cluster's metadata last.
    std::vector<RebalanceTrigger> take();
    bool hasHints() const { return !m_state.group.hints.empty(); }
    bool hasStrongHints() const;
    bool explainsNow(const TriggerHint& hint) const;  // it is strong, and in reach
    // A member was seen in this moment to come or go by its own request, which raises the group epoch.
    bool raisesEpoch() const;
    // Members ask for different assignors, which makes epochs rise without end.
    bool asksForSeveralAssignors() const;
    std::string words(const TriggerHint& hint) const;

private:
    TimelineState& m_state;
};

}  // namespace brokerscope
