#pragma once

#include "core/exchange/exchange.h"

#include <cstdint>
#include <optional>
#include <vector>

namespace brokerscope {

// Latencies from `fromMs` up to, but without, `toMs`.
struct LatencyBin {
    double fromMs = 0;
    double toMs = 0;
    std::uint64_t count = 0;
};

// What some exchanges amount to. Keeps every latency, 8 bytes each, so that percentiles are exact. A value; not thread
// safe, not even to be read.
class ExchangeStatistics {
public:
    void add(const Exchange& exchange);
    // The same with only a share of its bytes, from 0 to 1.
    void addShare(const Exchange& exchange, double share, bool countsLatency);

    std::uint64_t count() const { return m_count; }
    std::uint64_t errors() const { return m_errors; }  // exchanges with an error code, a failure or malformed bytes
    std::uint64_t requestBytes() const { return m_requestBytes; }
    std::uint64_t responseBytes() const { return m_responseBytes; }
    // The least latency in ms that `percent` (0 to 100) of the answered exchanges are within: by nearest rank, so
    // always one that was measured. Nothing: none was answered.
    std::optional<double> latencyMs(int percent) const;
    // Ten bins a decade, from that of the quickest to that of the slowest; below a microsecond counts as one.
    std::vector<LatencyBin> histogram() const;

private:
    const std::vector<double>& ascending() const;

    std::uint64_t m_count = 0;
    std::uint64_t m_errors = 0;
    std::uint64_t m_requestBytes = 0;
    std::uint64_t m_responseBytes = 0;
    mutable std::vector<double> m_latencies;
    mutable std::size_t m_sorted = 0;  // so many of them ascend
};

}  // namespace brokerscope
