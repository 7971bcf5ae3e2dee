#pragma once

#include "core/groups/timeline/group_tasks.h"
#include "core/text/groups/group_event_text.h"

namespace brokerscope {

// What the latest state of a group means for a Streams application or a migration, one message each, not escaped:
// "Migration: 2 of 3 still classic: a, b", "Waits for warm-ups; next probe at 11:05:04". Of the options
// only the zone applies.
std::vector<std::string> groupSituation(const TimelineSnapshot& timeline, const EventTextOptions& options);

// Whether it is a member of a consumer group that uses the classic protocol.
bool isStillClassic(const TimelineSnapshot& timeline, const MemberLane& member);

}  // namespace brokerscope
