#pragma once

#include "core/schema/schema_registry.h"
#include "ui/models/groups/groups_feed.h"

#include <deque>
#include <map>
#include <string>

namespace brokerscope {

class LineChart;
struct GroupOffsets;

// What the offsets say, as of `timeMs` since 1970. Any thread.
GroupLag lagOf(const GroupOffsets& offsets, const SchemaRegistry& registry, std::int64_t timeMs);

// Draws the lag of one group. The chart is hidden unless the group has been behind.
void showLags(LineChart& chart, const std::deque<GroupLag>& history);

}  // namespace brokerscope
