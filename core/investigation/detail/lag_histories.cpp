#include "core/investigation/detail/lag_histories.h"

namespace brokerscope {

GroupLag lagOf(const TimedOffsets& round, const SchemaRegistry& registry) {
    const GroupOffsets& offsets = round.offsets;
    GroupLag lag;
    lag.group = offsets.group;
    lag.timeMs = round.timeMs;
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

void addLag(std::map<std::string, LagHistory>& histories, const GroupLag& lag) {
    constexpr std::size_t kMaxLags = 20'000;
    constexpr std::size_t kDroppedAtOnce = 1'000;
    LagHistory& history = histories[lag.group];
    if (!history.empty()) {
        history.changeBack().partitions = nullptr;
    }
    history.push_back(lag);
    if (history.size() > kMaxLags + kDroppedAtOnce) {
        history.eraseFront(kDroppedAtOnce);
    }
}

}  // namespace brokerscope
