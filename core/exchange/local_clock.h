#pragma once

#include <cstdint>
#include <optional>

namespace brokerscope {

// Removes the jumps from readings of a system clock, and follows its drift. A value.
class JumpFilter {
public:
    // The two clocks are not read at the same moment.
    static constexpr std::int64_t kMinJumpMs = 1'000;

    // `systemMs` is since 1970. `elapsedMs` is the same moment on a clock that cannot be set. Returns ms since 1970.
    std::int64_t filter(std::int64_t systemMs, std::int64_t elapsedMs);

private:
    std::optional<std::int64_t> m_offsetMs;  // between the two clocks at the last reading
    std::int64_t m_jumpedMs = 0;
};

// The time of exchanges and of live analyses, in ms since 1970: the system clock without the jumps that it has made
// since the first call. A suspended machine's sleep counts, because the brokers' time goes on. Thread safe.
std::int64_t localTimeMs();

// The system clock minus std::chrono::steady_clock. It changes when the former is set, and where the latter does not
// count a sleep.
std::int64_t systemClockOffsetMs();

}  // namespace brokerscope
