#pragma once

#include "core/groups/timeline_snapshot.h"
#include "ui/pages/groups/timeline/lane_layout.h"

namespace brokerscope {

// From its first join to its last departure. Empty for a lane without intervals.
LaneSpan lifeOf(const MemberLane& member);
bool hasLeft(const MemberLane& member, const TimelineSnapshot& timeline);

// Puts each member into the row of one that has departed, so that there are only as many rows as there were members at
// one time. It prefers the row of the same instance id, then of the same client id and host, then the latest departure.
MemberRows sharedMemberRows(const SharedList<MemberLane>& members);

}  // namespace brokerscope
