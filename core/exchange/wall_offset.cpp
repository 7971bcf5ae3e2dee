#include "core/exchange/wall_offset.h"

#include <limits>

namespace brokerscope {
namespace {

constexpr std::int64_t kWallNsPerMs = 1'000'000;
// The two clocks are not read at the same moment.
constexpr std::int64_t kLeastLeapNs = 1'000 * kWallNsPerMs;
// Foreign numbers must not overflow.
constexpr std::int64_t kFarthestNs = std::numeric_limits<std::int64_t>::max() / 4;

}  // namespace

std::int64_t WallOffset::behindMs(const ExchangeTimes& times) {
    if (times.sentNs < 0 || times.sentNs > kFarthestNs || times.wallMs < 0 ||
        times.wallMs > kFarthestNs / kWallNsPerMs) {
        return m_behindMs;
    }
    const std::int64_t offsetNs = times.wallMs * kWallNsPerMs - times.sentNs;
    if (!m_ns || offsetNs - *m_ns > kLeastLeapNs) {
        m_ns = offsetNs;
    }
    m_behindMs = *m_ns - offsetNs > kLeastLeapNs ? (*m_ns - offsetNs) / kWallNsPerMs : 0;
    return m_behindMs;
}

}  // namespace brokerscope
