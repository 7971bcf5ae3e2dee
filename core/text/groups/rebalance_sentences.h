#pragma once

#include "core/groups/timeline/rebalance_runs.h"

#include <string>

namespace brokerscope {

// Rebalances in plain words, for events and flags. The texts are not escaped (see group_labels.h).

// "web·7be0 joined and took orders 3-5." It leaves the cost to the event.
std::string rebalanceSentence(const TimelineSnapshot& timeline, std::size_t position);
// Of the rebalances at the positions `first` to `last`, without a full stop: "web·7be0 timed out (inferred) and 2
// members joined".
std::string triggerSentence(const TimelineSnapshot& timeline, std::size_t first, std::size_t last);
// "2 left; 95 moved"
std::string rebalanceSummary(const TimelineSnapshot& timeline, std::size_t position);

bool hasTrigger(const TimelineSnapshot& timeline, const RebalanceRun& run, GroupReason reason);

}  // namespace brokerscope
