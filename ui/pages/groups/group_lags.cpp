#include "ui/pages/groups/group_lags.h"

#include "core/workbench/workbench.h"
#include "ui/charts/line_chart.h"

#include <algorithm>

namespace brokerscope {

GroupLag lagOf(const GroupOffsets& offsets, const SchemaRegistry& registry, std::int64_t timeMs) {
    GroupLag lag;
    lag.group = offsets.group;
    lag.timeMs = timeMs;
    if (!offsets.problem.empty() || offsets.errorCode != 0) {
        lag.problem = offsets.errorCode != 0 ? registry.errorName(offsets.errorCode) : offsets.problem;
        return lag;
    }
    auto partitions = std::make_shared<std::vector<PartitionLag>>();
    for (const PartitionOffsets& one : offsets.partitions) {
        const std::string refused = one.errorCode != 0 ? registry.errorName(one.errorCode) : std::string();
        partitions->push_back({one.topic, one.partition, one.shareStart >= 0 ? one.shareStart : one.committed,
                               one.logEnd, one.lastStable, one.lag(), refused.empty() ? one.endProblem : refused});
    }
    lag.lag = offsets.totalLag().value_or(-1);
    lag.partitions = std::move(partitions);
    return lag;
}

void showLags(LineChart& chart, const std::deque<GroupLag>& history) {
    chart.clear();
    chart.setVisible(std::ranges::any_of(history, [](const GroupLag& lag) { return lag.lag > 0; }));
    for (const GroupLag& lag : history) {
        chart.append(lag.timeMs, lag.lag);
    }
}

}  // namespace brokerscope
