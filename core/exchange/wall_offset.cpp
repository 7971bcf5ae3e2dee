#include "core/exchange/wall_offset.h"

#include <limits>

namespace brokerscope {
namespace {

constexpr std::int64_t kWallNsPerMs = 1'000'000;
// The two clocks are not read at the same moment.
constexpr std::int64_t kLeastLeapMs = 1'000;
// Foreign numbers must not overflow.
constexpr std::int64_t kFarthestWallMs = std::numeric_limits<std::int64_t>::max() / kWallNsPerMs - 1;

}  // namespace

std::int64_t WallOffset::wallMs(const ExchangeTimes& times) {
    if (times.wallMs < 0 || times.wallMs > kFarthestWallMs) {
        return times.wallMs;
    }
    if (times.sentNs < 0) {
        return times.wallMs + m_behindMs;
    }
    const std::int64_t offsetNs = times.wallMs * kWallNsPerMs - times.sentNs;
    const std::int64_t apartMs = m_ns.value_or(offsetNs) / kWallNsPerMs - offsetNs / kWallNsPerMs;
    if (!m_ns || apartMs < -kLeastLeapMs) {
        m_ns = offsetNs;
    }
    const std::int64_t behindMs = apartMs > kLeastLeapMs ? apartMs : 0;
    if (times.sentNs >= m_newestNs) {
        m_newestNs = times.sentNs;
        m_behindMs = behindMs;
    }
    return times.wallMs + behindMs;
}

}  // namespace brokerscope
