#pragma once

#include "core/groups/lag/group_lag.h"
#include "core/investigation/detectors/partition_progress.h"

namespace brokerscope {

// RECORDS_SKIPPED for the partitions that a topic got while the group was reading it. A member's log may show where it
// started in them; otherwise that is not known, and the finding is a note. Those in `fetched` are left to their
// traffic.
void reportAddedPartitions(const TimelineSnapshot& timeline, const FetchedPartitions& fetched, const GroupLag& lag,
                           FindingTallies& tallies);

}  // namespace brokerscope
