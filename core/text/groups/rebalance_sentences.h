#pragma once

#include "core/groups/timeline/timeline_snapshot.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope {

// Rebalances in plain words, for events and flags. The texts are not escaped (see group_labels.h).

// Consecutive rebalances in which as many members joined as left, and none of them failed: a deployment.
struct Replacement {
    std::size_t first = 0;  // positions in the timeline's list
    std::size_t last = 0;
    std::size_t members = 0;
    bool isOneByOne = false;
};
// The longest that ends with that rebalance, and replaces at least two members.
std::optional<Replacement> replacementEndingAt(const TimelineSnapshot& timeline, std::size_t last);

// "3 members were replaced one by one in 46 s. No partition was unowned for more than 4.1 s."
std::string replacementSentence(const TimelineSnapshot& timeline, const Replacement& replacement);
// "web·7be0 timed out (inferred). 3 partitions were unread for up to 46 s."
std::string rebalanceSentence(const TimelineSnapshot& timeline, std::size_t position);

// Captions for the rebalances at the positions `first` to `last`, the longest first:
// "web·7be0 timed out · 2 moved · 4.2 s", "2 joined, 1 left".
std::vector<std::string> rebalanceCaptions(const TimelineSnapshot& timeline, std::size_t first, std::size_t last);

}  // namespace brokerscope
