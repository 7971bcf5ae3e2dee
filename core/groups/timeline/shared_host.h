#pragma once

#include "core/groups/timeline/timeline_snapshot.h"

#include <optional>
#include <set>

namespace brokerscope {

// The host of nearly all members that had some trouble, which nearly all members there had.
struct SharedHost {
    std::string host;
    std::size_t members = 0;         // with the trouble, on that host
    std::vector<MemberIndex> peers;  // without it, on other hosts; never empty
};

// The peers are those that were in the group throughout the period. Nothing also for a single member.
std::optional<SharedHost> sharedHost(const TimelineSnapshot& timeline, const std::set<MemberIndex>& troubled,
                                     const LaneSpan& period);

// "3 of them ran on host 10.0.0.7; the 6 members on other hosts stayed", of the members that failed in the run of
// rebalances at that position, or that departed in a loop. Empty: they share no host.
std::string sharedHostText(const TimelineSnapshot& timeline, std::size_t position);

}  // namespace brokerscope
