#pragma once

#include "core/findings/detail/partition_progress.h"
#include "core/groups/detail/group_lag.h"
#include "core/groups/timeline_snapshot.h"

namespace brokerscope {

// Counts the problems of a whole timeline. The rules keep no state: a later event may correct an earlier cause.
void applyTimelineRules(const TimelineSnapshot& timeline, FindingTallies& tallies,
                        const FetchedPartitions& fetched = {}, const GroupLag& lag = {});

}  // namespace brokerscope
