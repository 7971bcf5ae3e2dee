#pragma once

#include "core/groups/lag/group_lag.h"
#include "core/groups/timeline/timeline_snapshot.h"
#include "core/investigation/detectors/partition_progress.h"

namespace brokerscope {

// Counts the problems of a whole timeline. The rules keep no state: a later event may correct an earlier cause.
void applyTimelineRules(const TimelineSnapshot& timeline, FindingTallies& tallies,
                        const FetchedPartitions& fetched = {}, const GroupLag& lag = {});

}  // namespace brokerscope
