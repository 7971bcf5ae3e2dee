#pragma once

#include "core/groups/timeline/timeline_snapshot.h"
#include "core/investigation/findings/finding_tallies.h"

#include <span>

namespace brokerscope {

// A rebalance that counts towards a storm.
struct StormStep {
    const Rebalance* rebalance = nullptr;
    std::string_view code;
    Occurrence occurrence;
};

// Reports loops that are too short or too slow for the thresholds of REBALANCE_STORM: rebalances that follow each other
// at a steady interval without a change of members, and a few of them at a generation that only a loop reaches.
// `steps` are in order.
void reportRebalanceLoops(const TimelineSnapshot& timeline, std::span<const StormStep> steps, FindingTallies& tallies);

// A cooperative rebalance has two generations, and stays open while each revokes something. Reports one that has as
// many as a storm has rebalances.
void reportRepeatedGenerations(const TimelineSnapshot& timeline, const Rebalance& rebalance, FindingTallies& tallies);

}  // namespace brokerscope
