#pragma once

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
void reportStalls(const TimelineSnapshot& timeline, FindingTallies& tallies);

}  // namespace brokerscope
