#include "core/exchange/local_clock.h"

#include <chrono>
#include <cstdlib>
#include <ctime>
#include <mutex>

namespace brokerscope {
namespace {

template <class Clock>
std::int64_t millisecondsOn() {
    return Clock::now().time_since_epoch() / std::chrono::milliseconds(1);
}

// Linux's steady clock stands still while the machine is suspended. Those of macOS and Windows go on.
std::int64_t millisecondsSinceBoot() {
#ifdef __linux__
    timespec time{};
    clock_gettime(CLOCK_BOOTTIME, &time);
    return (std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec)) / std::chrono::milliseconds(1);
#else
    return millisecondsOn<std::chrono::steady_clock>();
#endif
}

}  // namespace

std::int64_t JumpFilter::filter(std::int64_t systemMs, std::int64_t elapsedMs) {
    const std::int64_t offsetMs = systemMs - elapsedMs;
    const std::int64_t changeMs = offsetMs - m_offsetMs.value_or(offsetMs);
    m_offsetMs = offsetMs;
    if (std::abs(changeMs) >= kMinJumpMs) {
        m_jumpedMs += changeMs;
    }
    return systemMs - m_jumpedMs;
}

std::int64_t localTimeMs() {
    static std::mutex mutex;
    static JumpFilter jumps;
    const std::scoped_lock lock(mutex);
    return jumps.filter(millisecondsOn<std::chrono::system_clock>(), millisecondsSinceBoot());
}

std::int64_t systemClockOffsetMs() {
    return millisecondsOn<std::chrono::system_clock>() - millisecondsOn<std::chrono::steady_clock>();
}

}  // namespace brokerscope
