#pragma once

#include "core/groups/timeline/timeline_snapshot.h"

#include <vector>

namespace brokerscope {

// What View block 10 adds to a timeline: the last commits of each rebalance, and the last sign of each incident.
using StoredLastSigns = std::pair<std::vector<std::vector<std::pair<std::uint32_t, LastSign>>>, std::vector<LastSign>>;

std::vector<StoredLastSigns> storedLastSigns(const std::vector<SharedTimeline>& timelines);
// False: they are not those of these timelines. An earlier block has none: its timelines get them from the marks of
// their commits, and a silence that fits both timeouts gets its reason.
bool addLastSigns(std::vector<SharedTimeline>& timelines, const std::vector<StoredLastSigns>& stored);

}  // namespace brokerscope
