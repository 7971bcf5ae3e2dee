#pragma once

#include "core/groups/timeline/rebalance_runs.h"

#include <string>

namespace brokerscope {

// What the members did in the run at that position, and what it changed, in whole sentences. It leaves the cost to the
// event. The text is not escaped (see group_labels.h).
std::string runSentences(const TimelineSnapshot& timeline, std::size_t position);

}  // namespace brokerscope
