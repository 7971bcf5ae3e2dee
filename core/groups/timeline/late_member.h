#pragma once

#include "core/groups/timeline/timeline_snapshot.h"

#include <optional>

namespace brokerscope {

// The member that a rebalance of a classic group waits for, as far as commits show it. Times are ms since 1970.
struct LateMember {
    MemberIndex member = MemberIndex::None;
    std::int64_t lastCommitMs = -1;  // before the wait
};

// Members commit as they give up their partitions. So the late one is the only owner that committed only in the second
// half of the wait, or else the only one that stopped committing before it. Nothing: commits single out no member.
// `wait` ends with the timeline if it lasts.
std::optional<LateMember> lateMember(const TimelineSnapshot& timeline, const LaneSpan& wait);

}  // namespace brokerscope
