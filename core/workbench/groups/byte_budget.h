#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>

namespace brokerscope {

// How many bytes may be exchanged for what the user did not ask for: an amount at the start, which is refilled at a
// steady rate. docs/reference/limits.md says what gives way. A value.
class ByteBudget {
public:
    using Clock = std::chrono::steady_clock;

    static constexpr std::uint64_t kWatchBytes = 6'000'000;
    static constexpr std::uint64_t kCommandBytes = 4'000'000;
    static constexpr std::int64_t kBytesPerSecond = 30'000;
    // The shares of that rate for what never ends.
    static constexpr std::int64_t kDescribeBytesPerSecond = kBytesPerSecond / 5;
    static constexpr std::int64_t kLagBytesPerSecond = kBytesPerSecond * 2 / 5;
    static constexpr std::int64_t kRecordBytesPerSecond = kBytesPerSecond * 2 / 5;
    // Unless the connection is metered, the window has these for __consumer_offsets instead.
    static constexpr std::uint64_t kUnmeteredPastBytes = std::uint64_t{64} << 20;
    static constexpr std::int64_t kUnmeteredRecordBytesPerSecond = 100'000;
    // The rate at which those records are read, however much is left.
    static constexpr std::int64_t kMaxBytesPerSecond = 2'000'000;

    // The Topics page reads all sizes at this interval, unless that would exceed a fifth of the rate.
    static constexpr std::chrono::seconds kSizesInterval{30};
    static std::chrono::seconds pauseAfterSizes(std::uint64_t bytes) {
        const std::chrono::seconds pause(static_cast<std::int64_t>(bytes) / (kBytesPerSecond / 5));
        return pause > kSizesInterval ? pause : std::chrono::seconds(0);
    }

    explicit ByteBudget(std::uint64_t bytes) : m_capacity(static_cast<double>(bytes)), m_left(m_capacity) {}

    // `totalBytes` is all that has been exchanged so far. Spending more than is left leaves no debt.
    void update(std::uint64_t totalBytes, Clock::time_point now) {
        const double refill = std::chrono::duration<double>(now - m_updated).count() * kBytesPerSecond;
        m_left = std::max(0.0, std::min(m_capacity, m_left + refill) - static_cast<double>(totalBytes - m_totalBytes));
        m_totalBytes = totalBytes;
        m_updated = now;
    }
    std::uint64_t left() const { return static_cast<std::uint64_t>(m_left); }
    std::uint64_t total() const { return m_totalBytes; }

private:
    double m_capacity;
    double m_left;
    std::uint64_t m_totalBytes = 0;
    Clock::time_point m_updated;
};

}  // namespace brokerscope
