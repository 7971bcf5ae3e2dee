#include "core/groups/sources/exchange_clock.h"

namespace brokerscope {
namespace {

constexpr std::int64_t kNsPerMs = 1'000'000;

std::int64_t floorMs(std::int64_t ns) {
    return ns / kNsPerMs - (ns % kNsPerMs < 0 ? 1 : 0);
}

}  // namespace

std::optional<std::int64_t> ExchangeClock::at(const Exchange& exchange, std::int64_t steadyNs) {
    m_offset.wallMs(exchange.times);
    const auto offsetNs = m_offset.ns();
    if (steadyNs < 0 || !offsetNs) {
        return std::nullopt;
    }
    // Each by itself: their sum may be more than a number holds.
    return steadyNs / kNsPerMs + floorMs(steadyNs % kNsPerMs + *offsetNs);
}

std::int64_t ExchangeClock::sentMs(const Exchange& exchange) {
    const auto steady = at(exchange, exchange.times.sentNs);
    return steady ? *steady : m_offset.wallMs(exchange.times);
}

std::optional<std::int64_t> ExchangeClock::answeredMs(const Exchange& exchange) {
    if (!exchange.response) {
        return std::nullopt;
    }
    const auto steady = at(exchange, exchange.times.lastByteNs);
    return steady ? *steady : sentMs(exchange);
}

}  // namespace brokerscope
