#pragma once

#include "core/groups/timeline/timeline_snapshot.h"

#include <vector>

namespace brokerscope {

// What View block 10 adds to a timeline: the last commits of each rebalance, and the last sign of each incident.
using StoredLastSigns = std::pair<std::vector<std::vector<std::pair<std::uint32_t, LastSign>>>, std::vector<LastSign>>;

StoredLastSigns storedLastSigns(const TimelineSnapshot& timeline);
// False: they are not those of this timeline.
bool addLastSigns(TimelineSnapshot& timeline, const StoredLastSigns& stored);

// For a timeline of an earlier block: takes the last signs from the marks of its commits, and gives a silence that fits
// both timeouts its reason.
void migrateDepartures(TimelineSnapshot& timeline);

}  // namespace brokerscope
