#pragma once

#include "core/exchange/exchange.h"

namespace brokerscope {

// How far our clock is ahead of a coordinator's.
struct ClockOffset {
    std::int64_t aheadMs = 0;
    bool isKnown = false;  // false: it is at most that, so the time since a commit may be longer than it seems
};

// Relates the times of commit records to those of our readings. Times are ms since 1970. A value.
class ClusterClock {
public:
    void setMeasured(std::int64_t aheadMs) { m_measuredMs = aheadMs; }
    // Our clock agrees with those of producers, or there is no cluster to ask.
    void trustOurs() { m_isOursTrusted = true; }
    void addRecord(std::int64_t writtenMs, std::int64_t seenMs);

    // `recordShiftMs` is what the arrival of the group's records has shown (RecordClocks).
    ClockOffset offset(std::int64_t recordShiftMs) const;

private:
    std::optional<std::int64_t> m_measuredMs;
    std::optional<std::int64_t> m_maxAheadMs;
    bool m_isOursTrusted = false;
};

// A DescribeQuorum response (v1, KIP-836) gives the leader's present time as that of its last fetch. Returns how far
// our clock is ahead of it: 0 within the error of the measurement, and nothing for any other exchange.
std::optional<std::int64_t> measuredClockOffset(const SchemaRegistry& registry, const Exchange& exchange,
                                                const Limits& limits);

// Differences of foreign times must not overflow.
bool isPlausibleTime(std::int64_t timeMs);

}  // namespace brokerscope
