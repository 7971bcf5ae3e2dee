#pragma once

#include "core/groups/timeline/rebalance_runs.h"

#include <span>

namespace brokerscope {

// What the names of members show about a run of rebalances.

// Whether all that departed had failed, and exactly those joined again: the same instance id, or host and client id.
bool haveSameNamesReturned(const GroupLanes& lanes, const RebalanceRun& run);

// Sets `earlierStem` of each deployment that ends with the names that members had before the ones that it replaced.
void markRollbacks(const GroupLanes& lanes, std::span<RebalanceRun> runs);

}  // namespace brokerscope
