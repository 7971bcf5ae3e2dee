#include "core/investigation/client_sources.h"

#include "core/exchange/summary/rebuilt_exchange.h"
#include "core/investigation/findings/finding_tallies.h"

#include <algorithm>
#include <cstdlib>

namespace brokerscope {

bool ClientSources::accepts(const Exchange& exchange) {
    constexpr std::int64_t kMaxClockDifferenceMs = 2'000;
    Kind kind = Kind::Wire;
    if (const auto origin = rebuiltOrigin(exchange)) {
        kind = origin->isBrokerLog ? Kind::BrokerLog : Kind::ClientLog;
    }
    const bool hasBodies = exchange.request != nullptr && exchange.response != nullptr;
    Source& source = boundedEntry(m_sources, std::string(clientIdOf(exchange)));
    const bool isNew = !source.lastCorrelationId;
    const std::int64_t sentMs = std::max<std::int64_t>(0, exchange.times.wallMs);
    const bool hasEnded = source.sharesClock && sentMs - source.lastMs > kMaxClockDifferenceMs;
    if (isNew || kind == Kind::Wire || kind == source.kind || (hasBodies && (hasEnded || !source.hasBodies))) {
        source.kind = kind;
        source.lastCorrelationId = exchange.correlationId;
        source.lastMs = std::max(source.lastMs, sentMs);
        source.hasBodies = source.hasBodies || hasBodies;
        return true;
    }
    if (exchange.correlationId == source.lastCorrelationId &&
        std::abs(sentMs - source.lastMs) <= kMaxClockDifferenceMs) {
        source.sharesClock = true;
        // A client's log covers all brokers, so it takes over.
        if (source.kind == Kind::BrokerLog && hasBodies) {
            source.kind = kind;
        }
    }
    return false;
}

}  // namespace brokerscope
