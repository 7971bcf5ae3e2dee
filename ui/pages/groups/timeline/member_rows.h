#pragma once

#include "core/groups/timeline/timeline_snapshot.h"

namespace brokerscope {

// From its first join to its last departure. Empty for a lane without intervals.
LaneSpan lifeOf(const MemberLane& member);
bool hasLeft(const MemberLane& member, const TimelineSnapshot& timeline);

}  // namespace brokerscope
