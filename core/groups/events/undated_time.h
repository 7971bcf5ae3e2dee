#pragma once

#include <algorithm>
#include <cstdint>

namespace brokerscope {

// Records of magic 0 have no timestamps. A timeline orders by time, so they get one from a range before Kafka existed
// (1970 to 1987), one ms per offset. Such a time is never printed, and no duration follows from it.
inline constexpr std::int64_t kUndatedFromMs = std::int64_t{1} << 32;
inline constexpr std::int64_t kUndatedToMs = std::int64_t{1} << 39;

constexpr std::int64_t undatedTime(std::int64_t offset) {
    return kUndatedFromMs + std::clamp<std::int64_t>(offset, 0, kUndatedToMs - kUndatedFromMs - 1);
}

constexpr bool isUndated(std::int64_t timeMs) {
    return timeMs >= kUndatedFromMs && timeMs < kUndatedToMs;
}

}  // namespace brokerscope
