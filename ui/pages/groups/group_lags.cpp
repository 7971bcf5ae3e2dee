#include "ui/pages/groups/group_lags.h"

#include "ui/charts/line_chart.h"

#include <algorithm>

namespace brokerscope {

void addLagPoint(LineChart& chart, const GroupLag& lag) {
    if (lag.isInferred) {
        chart.appendInferred(lag.timeMs, lag.lag);
    } else {
        chart.append(lag.timeMs, lag.lag);
    }
    if (lag.isPartial()) {
        chart.markLowerBound(lag.timeMs);
    }
}

void showLags(LineChart& chart, const LagHistory& history) {
    chart.clear();
    chart.setVisible(std::ranges::any_of(history, [](const GroupLag& lag) { return lag.lag > 0; }));
    for (const GroupLag& lag : history) {
        addLagPoint(chart, lag);
    }
}

}  // namespace brokerscope
