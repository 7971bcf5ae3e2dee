#include "ui/pages/groups/group_lags.h"

#include "core/workbench/workbench.h"
#include "ui/charts/line_chart.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kMostLags = 20'000;  // of one group

}  // namespace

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

void GroupLags::clear() {
    m_lags.clear();
    show({});
}

void GroupLags::take(const std::vector<GroupLag>& lags) {
    for (const GroupLag& lag : lags) {
        std::deque<GroupLag>& kept = m_lags[lag.group];
        if (!kept.empty()) {
            kept.back().partitions = nullptr;  // the course of the sum is what is kept
        }
        kept.push_back(lag);
        if (kept.size() > kMostLags) {
            kept.pop_front();
        }
        if (lag.group == m_shown) {
            m_chart.append(lag.timeMs, lag.lag);
            m_chart.setVisible(!m_chart.isHidden() || lag.lag > 0);
        }
    }
}

void GroupLags::show(const std::string& group) {
    m_shown = group;
    m_chart.clear();
    const auto found = m_lags.find(group);
    const auto isBehind = [](const GroupLag& lag) { return lag.lag > 0; };
    m_chart.setVisible(found != m_lags.end() && std::ranges::any_of(found->second, isBehind));
    if (found != m_lags.end()) {
        for (const GroupLag& lag : found->second) {
            m_chart.append(lag.timeMs, lag.lag);
        }
    }
}

const GroupLag* GroupLags::latest() const {
    const auto found = m_lags.find(m_shown);
    return found != m_lags.end() ? &found->second.back() : nullptr;
}

}  // namespace brokerscope
