#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>

namespace brokerscope {

// A broker that has left a request or a new connection without a response for so long may hang: others are asked
// whether it was replaced, long before the timeout.
inline constexpr std::int64_t kStalledAfterNs = 2'000'000'000;

// How long to wait before the next attempt, if the trouble has lasted so long: an eighth of that, from 100 ms to 1 s.
// So its end is not noticed much later than it happens, and a long outage is no storm.
constexpr std::int64_t retryDelayNs(std::int64_t lastedNs) {
    constexpr std::int64_t kStepNs = 100'000'000;
    constexpr std::int64_t kMaxSteps = 10;
    constexpr std::int64_t kDivisor = 8;
    return kStepNs * std::clamp<std::int64_t>(lastedNs / kDivisor / kStepNs, 1, kMaxSteps);
}

// How long a broker is left alone after a failure. Connections that it accepts and soon drops cost it a handshake and a
// login each, so the delay then doubles, up to 10 s. Times are ns of the steady clock. A value.
class ReconnectBackoff {
public:
    // When to try again.
    std::int64_t failed(std::int64_t nowNs) {
        if (const std::optional<std::int64_t> reachedNs = std::exchange(m_reachedNs, std::nullopt)) {
            if (nowNs - *reachedNs >= kMaxDropDelayNs) {
                m_dropDelayNs = 0;
            }
            m_dropDelayNs = std::clamp(2 * m_dropDelayNs, retryDelayNs(0), kMaxDropDelayNs);
            m_retryAtNs = nowNs + m_dropDelayNs;
            m_sinceNs.reset();
        }
        m_sinceNs = m_sinceNs.value_or(nowNs);
        m_retryAtNs = std::max(m_retryAtNs, nowNs + retryDelayNs(nowNs - *m_sinceNs));
        return m_retryAtNs;
    }
    void reached(std::int64_t nowNs) { m_reachedNs = nowNs; }

private:
    static constexpr std::int64_t kMaxDropDelayNs = 10'000'000'000;

    std::optional<std::int64_t> m_sinceNs;    // of this outage
    std::optional<std::int64_t> m_reachedNs;  // since the last failure
    std::int64_t m_dropDelayNs = 0;
    std::int64_t m_retryAtNs = 0;
};

}  // namespace brokerscope
