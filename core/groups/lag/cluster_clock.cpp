#include "core/groups/lag/cluster_clock.h"

#include "core/exchange/brokers/node_values.h"
#include "core/schema/definitions/api_keys.h"

#include <algorithm>

namespace brokerscope {

bool isPlausibleTime(std::int64_t timeMs) {
    constexpr std::int64_t kMaxPlausibleMs = std::int64_t{1} << 52;
    return timeMs > 0 && timeMs < kMaxPlausibleMs;
}

void ClusterClock::addRecord(std::int64_t writtenMs, std::int64_t seenMs) {
    m_maxAheadMs = std::min(m_maxAheadMs.value_or(INT64_MAX), std::max<std::int64_t>(0, seenMs - writtenMs));
}

ClockOffset ClusterClock::offset(std::int64_t recordShiftMs) const {
    if (m_measuredMs && *m_measuredMs != 0) {
        return {*m_measuredMs, true};
    }
    if (m_measuredMs || m_isOursTrusted || recordShiftMs > 0) {
        return {recordShiftMs, true};
    }
    return {recordShiftMs < 0 ? recordShiftMs : m_maxAheadMs.value_or(0), false};
}

std::optional<std::int64_t> measuredClockOffset(const SchemaRegistry& registry, const Exchange& exchange,
                                                const Limits& limits) {
    constexpr std::int64_t kSameClockMs = 1'000;
    if (exchange.apiKey != api_key::kDescribeQuorum || exchange.response == nullptr || failureOf(exchange)) {
        return std::nullopt;
    }
    std::int64_t leaderMs = -1;
    for (const NodeRef& topic : elementsField(bodyOf(responseTree(registry, exchange, {}, limits)), "topics")) {
        for (const NodeRef& partition : elementsField(topic, "partitions")) {
            for (const NodeRef& voter : elementsField(partition, "currentVoters")) {
                leaderMs = std::max(leaderMs, integerField(voter, "lastFetchTimestamp", -1));
            }
        }
    }
    if (!isPlausibleTime(leaderMs) || !isPlausibleTime(exchange.times.wallMs)) {
        return std::nullopt;
    }
    const auto halfTripMs = static_cast<std::int64_t>(std::max(0.0, timingOf(exchange.times).totalMs) / 2);
    const std::int64_t aheadMs = exchange.times.wallMs + halfTripMs - leaderMs;
    return std::abs(aheadMs) <= halfTripMs + kSameClockMs ? 0 : aheadMs;
}

}  // namespace brokerscope
