#pragma once

#include "core/groups/lag/group_lag.h"
#include "core/groups/timeline/rebalance_runs.h"
#include "core/investigation/findings/finding_tallies.h"

#include <span>

namespace brokerscope {

// A run of related rebalances is one event, so it gets at most one warning for the pauses that it caused.

// A member that timed out or stopped polling, as a finding of its own would have it.
struct MemberFailure {
    std::string_view code;
    const GroupIncident* departure = nullptr;
    FindingSubject subject;
    Occurrence occurrence;
};

// `failures` are ascending by time. Where several clients failed in one run, its finding is about the group, and lists
// them.
void reportFailures(const TimelineSnapshot& timeline, std::span<const MemberFailure> failures, FindingTallies& tallies);
// The runs without a failure in which partitions were not read for long.
void reportStalls(const TimelineSnapshot& timeline, const GroupLag& lag, FindingTallies& tallies);

// Whether a stall had all partitions of the group, and ended with that rebalance or lasts with it. Records do not show
// when a rebalance began, so the stall may have been its wait. Times are ms since 1970.
bool endsFullStall(const TimelineSnapshot& timeline, std::int64_t rebalanceEndMs, std::size_t stalledPartitions,
                   std::int64_t stallEndMs);

}  // namespace brokerscope
