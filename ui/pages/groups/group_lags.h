#pragma once

#include "core/investigation/investigation_snapshot.h"

namespace brokerscope {

class LineChart;

// Draws the lag of one group. The chart is hidden unless the group has been behind.
void showLags(LineChart& chart, const LagHistory& history);
void addLagPoint(LineChart& chart, const GroupLag& lag);

}  // namespace brokerscope
