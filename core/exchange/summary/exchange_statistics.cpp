#include "core/exchange/summary/exchange_statistics.h"

#include "core/exchange/summary/rebuilt_exchange.h"

#include <algorithm>
#include <cmath>

namespace brokerscope {
namespace {

constexpr double kBinsADecade = 10;
constexpr int kFirstBin = -30;  // begins at a microsecond

}  // namespace

void ExchangeStatistics::add(const Exchange& exchange) {
    addShare(exchange, 1, true);
}

void ExchangeStatistics::addShare(const Exchange& exchange, double share, bool countsLatency) {
    ++m_count;
    m_errors += !exchange.errors.isEmpty() || exchange.failure || exchange.malformed ? 1 : 0;
    m_requestBytes += static_cast<std::uint64_t>(share * static_cast<double>(exchange.requestBytes()));
    m_responseBytes += static_cast<std::uint64_t>(share * static_cast<double>(exchange.responseBytes()));
    const double latency = timingOf(exchange.times).totalMs;
    if (countsLatency && hasRequest(exchange) && hasResponse(exchange) && !exchange.failure && latency >= 0) {
        m_latencies.push_back(latency);
    }
}

const std::vector<double>& ExchangeStatistics::ascending() const {
    const auto added = m_latencies.begin() + static_cast<std::ptrdiff_t>(m_sorted);
    std::sort(added, m_latencies.end());
    std::inplace_merge(m_latencies.begin(), added, m_latencies.end());
    m_sorted = m_latencies.size();
    return m_latencies;
}

std::optional<double> ExchangeStatistics::latencyMs(int percent) const {
    if (m_latencies.empty()) {
        return std::nullopt;
    }
    const std::size_t rank = (m_latencies.size() * static_cast<std::size_t>(percent) + 99) / 100;
    return ascending()[std::clamp<std::size_t>(rank, 1, m_latencies.size()) - 1];
}

std::vector<LatencyBin> ExchangeStatistics::histogram() const {
    const auto edge = [](int bin) { return std::pow(10.0, bin / kBinsADecade); };
    const std::vector<double>& all = ascending();
    std::vector<LatencyBin> bins;
    auto next = all.begin();
    for (int bin = kFirstBin; next != all.end(); ++bin) {
        const auto end = std::lower_bound(next, all.end(), edge(bin + 1));
        if (end != all.begin()) {
            bins.push_back({edge(bin), edge(bin + 1), static_cast<std::uint64_t>(end - next)});
        }
        next = end;
    }
    return bins;
}

}  // namespace brokerscope
