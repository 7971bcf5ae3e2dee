#pragma once

#include "core/groups/timeline/timeline_snapshot.h"
#include "ui/pages/groups/timeline/lane_layout.h"

#include <span>

namespace brokerscope {

// From its first join to its last departure. Empty for a lane without intervals.
LaneSpan lifeOf(const MemberLane& member);
bool hasLeft(const MemberLane& member, const TimelineSnapshot& timeline);

// Puts each member into the row of one that has departed, so that there are few more rows than there were members at
// one time. A row waits for a client that returns to it, as `tints` show. Otherwise the row of the same instance id is
// preferred, then that of the same client id and host, then the latest departure.
MemberRows sharedMemberRows(const SharedList<MemberLane>& members, std::span<const int> tints = {});

}  // namespace brokerscope
