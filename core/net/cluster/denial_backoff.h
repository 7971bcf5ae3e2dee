#pragma once

#include <algorithm>
#include <cstdint>

namespace brokerscope {

// How long to wait before repeating a request that was denied. Brokers log each denial, but access may be granted at
// any time. A value.
class DenialBackoff {
public:
    // 2 s, and then three times as long each time, up to 5 minutes.
    std::int64_t nextMs() {
        m_delayMs = std::clamp(kFactor * m_delayMs, kMinMs, kMaxMs);
        return m_delayMs;
    }
    void reset() { m_delayMs = 0; }

    static constexpr std::int64_t kMaxMs = 300'000;

private:
    static constexpr std::int64_t kMinMs = 2'000;
    static constexpr std::int64_t kFactor = 3;

    std::int64_t m_delayMs = 0;
};

}  // namespace brokerscope
