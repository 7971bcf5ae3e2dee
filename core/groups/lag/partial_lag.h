#pragma once

#include "core/groups/lag/lag_status.h"
#include "core/groups/timeline/timeline_snapshot.h"

namespace brokerscope {

// Whether a total lacks that partition's lag. It does not if the partition has no records, or if no member reads it.
// `verdict` may be null.
bool isLeftOutOfLag(const PartitionLag& partition, const PartitionVerdict* verdict);

// Sums up `lag.partitions`, if it has them. If the total leaves out any, or any that the members in `timeline` read,
// `lag.problem` names them and the group's verdict is not ok. `timeline` may be null.
void sumUpLag(GroupLag& lag, const TimelineSnapshot* timeline);

// For a workspace of a release that did not mark partial totals. Only a group's last reading has its partitions, so
// that one decides for all.
void markPartialLags(std::vector<GroupLag>& lags, const std::vector<SharedTimeline>& timelines);

}  // namespace brokerscope
