#include "core/investigation/reading_periods.h"

#include "core/groups/lag/cluster_clock.h"

#include <algorithm>

namespace brokerscope {
namespace {

// Two and a half of the shortest and the longest interval of a watch's readings.
constexpr std::int64_t kMinReadingOverdueMs = 12'500;
constexpr std::int64_t kMaxReadingOverdueMs = 75'000;
constexpr std::size_t kMaxReadingPeriods = 1'000;

}  // namespace

// The groups of one poll share its time, and one success among them is enough.
void ReadingPeriods::add(const TimedOffsets& reading) {
    const std::int64_t timeMs = reading.timeMs;
    if (timeMs <= m_readMs || !isPlausibleTime(timeMs)) {
        return;
    }
    if (!reading.offsets.problem.empty()) {
        if (!m_periods.empty() && m_failedMs <= m_readMs) {
            m_failedMs = timeMs;
            m_periods.back().toMs = m_readMs;
        }
        return;
    }
    const std::int64_t intervalMs = timeMs - m_readMs;
    const bool hasFailed = m_failedMs > m_readMs && m_failedMs < timeMs;
    std::int64_t overdueMs = std::clamp(intervalMs * 5 / 2, kMinReadingOverdueMs, kMaxReadingOverdueMs);
    if (m_periods.empty() || hasFailed || intervalMs > kMaxReadingOverdueMs) {
        if (!m_periods.empty()) {
            m_periods.back().toMs = m_readMs;
        }
        if (m_periods.size() == kMaxReadingPeriods) {
            m_periods.erase(m_periods.begin());
        }
        m_periods.push_back({.fromMs = timeMs});
        overdueMs = kMinReadingOverdueMs;
    }
    m_periods.back().toMs = timeMs + overdueMs;
    m_readMs = timeMs;
}

}  // namespace brokerscope
