#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>

namespace brokerscope {

// A broker that has left a request or a new connection without a response for so long may hang: others are asked
// whether it was replaced, long before the timeout.
inline constexpr std::int64_t kStalledAfterNs = 2'000'000'000;

// How long a broker that cannot be reached is left alone: an eighth of the time that it has been away, from 100 ms to
// 1 s. So its return is not noticed much later than it happens, and a long outage is no storm. Times are ns of the
// steady clock. A value.
class ReconnectBackoff {
public:
    // When to try again.
    std::int64_t failed(std::int64_t nowNs) {
        m_sinceNs = m_sinceNs.value_or(nowNs);
        const std::int64_t steps = (nowNs - *m_sinceNs) / 8 / kShortestNs;
        return nowNs + std::clamp(steps * kShortestNs, kShortestNs, kLongestNs);
    }
    void reached() { m_sinceNs.reset(); }

private:
    static constexpr std::int64_t kShortestNs = 100'000'000;
    static constexpr std::int64_t kLongestNs = 1'000'000'000;

    std::optional<std::int64_t> m_sinceNs;
};

}  // namespace brokerscope
