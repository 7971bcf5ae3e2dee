#pragma once

#include "core/groups/timeline/member_lifetimes.h"

#include <unordered_map>

namespace brokerscope {

// A member that fails on a record does so within this time of getting its partition.
inline constexpr std::int64_t kMaxFatalTenureMs = 30'000;

// Three quarters, which leaves room for a deployment or an unrelated failure meanwhile.
constexpr bool isNearlyAll(std::size_t part, std::size_t whole) {
    return part > 0 && 4 * part >= 3 * whole;
}

// The time from when a member got a partition until the next owner did. Times are ms since 1970.
struct Tenure {
    std::int64_t fromMs = 0;
    std::int64_t toMs = kStillGoing;
    const GroupIncident* departure = nullptr;  // of that member, meanwhile; null: it stayed

    // Whether the member's process may have ended within kMaxFatalTenureMs.
    bool endsSoon() const;
};

// Relates some departures to the partitions that those members had at their end. Borrows the timeline.
class PartitionTenures {
public:
    PartitionTenures(const TimelineSnapshot& timeline, const Departures& departures);

    // Those that overlap the period, ascending. Empty for a task, and for a partition that members share.
    std::vector<Tenure> of(const PartitionLane& lane, const LaneSpan& period) const;

private:
    const GroupIncident* departureIn(MemberIndex member, const Tenure& tenure) const;

    const TimelineSnapshot& m_timeline;
    std::unordered_map<MemberIndex, Departures> m_byMember;
};

Departures departuresIn(const TimelineSnapshot& timeline, const LaneSpan& period);

// The periods in which one owner of a partition after another departed soon after getting it, while few others did.
// They may overlap. In a large group, such a loop seldom hits one client twice.
std::vector<LaneSpan> partitionLoops(const TimelineSnapshot& timeline);

}  // namespace brokerscope
