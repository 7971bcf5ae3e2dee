#pragma once

#include "core/groups/timeline/timeline_snapshot.h"

#include <optional>

namespace brokerscope {

// A number of Kafka Connect's lanes.
struct ConnectWork {
    std::size_t connectors = 0;
    std::size_t tasks = 0;

    void add(std::int32_t partition) { ++(partition < 0 ? connectors : tasks); }
    std::size_t total() const { return connectors + tasks; }
    std::string text() const;  // "1 connector and 3 tasks"
};

// Kafka Connect leaves the work of a lost worker unassigned for up to scheduled.rebalance.max.delay.ms (KIP-415). Times
// are ms since 1970.
struct ConnectDelay {
    std::int64_t fromMs = 0;
    std::int64_t toMs = kStillGoing;  // the end of the next rebalance
    std::int64_t dueMs = 0;
    ConnectWork work = {};

    std::string ongoingText(std::string_view dueTime) const;  // "3 tasks have no worker until 04:54:38"
    std::string pastText() const;                             // "3 tasks had no worker for 5 min"
};

// The delay that follows the rebalance at that position. Nothing: it has none, or no work is known to wait.
std::optional<ConnectDelay> connectDelayAfter(const TimelineSnapshot& timeline, std::size_t position);
std::optional<ConnectDelay> ongoingConnectDelay(const TimelineSnapshot& timeline);

}  // namespace brokerscope
