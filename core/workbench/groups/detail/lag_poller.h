#pragma once

#include "core/groups/detail/group_lag.h"
#include "core/lag/recorded_offsets.h"

#include <QFuture>

#include <chrono>

namespace brokerscope {

class Workbench;

// The groups that a user is looking at.
struct GroupAttention {
    std::string selected;  // empty: none
    std::set<std::string> visible;
};

// Asks for the offsets of the selected group, and of some others in turn. Borrows the workbench. Not thread safe.
class LagPoller {
public:
    static constexpr std::chrono::seconds kInterval{5};

    explicit LagPoller(Workbench& workbench) : m_workbench(workbench) {}

    // Asks if it is time, and returns what has arrived. Never waits.
    std::vector<GroupOffsets> poll(const std::vector<GroupListing>& groups, const GroupAttention& attention);
    // Returns a gap for each group whose lag is known.
    std::vector<GroupOffsets> stop();

private:
    using Clock = std::chrono::steady_clock;

    std::vector<GroupOffsets> takeResponse();
    void dropHidden(std::vector<GroupOffsets>& gaps);
    void ask(const std::vector<GroupListing>& groups);

    Workbench& m_workbench;
    GroupAttention m_attention;
    Clock::time_point m_due;
    std::size_t m_turn = 0;            // in the list of groups
    std::vector<std::string> m_asked;  // empty: no response is awaited
    QFuture<Result<std::vector<GroupOffsets>>> m_response;
    std::set<std::string> m_known;  // groups with a lag since their last gap
};

}  // namespace brokerscope
