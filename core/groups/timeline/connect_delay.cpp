#include "core/groups/timeline/connect_delay.h"

#include "core/base/strings/counted.h"
#include "core/base/strings/rounded_duration.h"

#include <fmt/format.h>

namespace brokerscope {

std::string ConnectWork::text() const {
    std::string ofConnectors = counted(connectors, "connector");
    std::string ofTasks = counted(tasks, "task");
    if (connectors == 0) {
        return ofTasks;
    }
    return tasks == 0 ? ofConnectors : ofConnectors + " and " + ofTasks;
}

std::string ConnectDelay::ongoingText(std::string_view dueTime) const {
    return fmt::format("{} {} no worker until {}", work.text(), work.total() == 1 ? "has" : "have", dueTime);
}

std::string ConnectDelay::pastText() const {
    return fmt::format("{} had no worker for {}", work.text(), roundedDuration(toMs - fromMs));
}

std::optional<ConnectDelay> connectDelayAfter(const TimelineSnapshot& timeline, std::size_t position) {
    const Rebalance& rebalance = timeline.rebalances[position];
    if (rebalance.span.toMs == kStillGoing || rebalance.waitsAtMostUntilMs < 0) {
        return std::nullopt;
    }
    ConnectDelay delay{.fromMs = rebalance.span.toMs, .dueMs = rebalance.waitsAtMostUntilMs};
    if (position + 1 < timeline.rebalances.size()) {
        delay.toMs = timeline.rebalances[position + 1].span.toMs;
    }
    for (const PartitionLane& lane : timeline.lanes.partitions) {
        const std::size_t at = firstEndingAfter(lane.intervals, delay.fromMs);
        if (at < lane.intervals.size() && lane.intervals[at].span.contains(delay.fromMs) &&
            lane.intervals[at].ownership == Ownership::Unowned) {
            delay.work.add(lane.partition);
        }
    }
    return delay.work.total() > 0 ? std::optional(delay) : std::nullopt;
}

std::optional<ConnectDelay> ongoingConnectDelay(const TimelineSnapshot& timeline) {
    const RebalanceList& all = timeline.rebalances;
    const std::size_t ongoing = !all.empty() && all.back().span.toMs == kStillGoing ? 1 : 0;
    return all.size() > ongoing ? connectDelayAfter(timeline, all.size() - ongoing - 1) : std::nullopt;
}

}  // namespace brokerscope
