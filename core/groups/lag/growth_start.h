#pragma once

#include "core/groups/lag/lag_trend.h"

namespace brokerscope {

// The lag of some partitions together. The time is ms since 1970.
struct LagSample {
    std::int64_t timeMs = 0;
    double lag = 0;
};

// When a growth at the rates of `trend` began. `samples` ascend by time, and the last one lies in that growth. Without
// earlier ones that show it, the result is the time of that sample.
std::int64_t growthStartMs(std::span<const LagSample> samples, const LagTrend& trend);

// The same for partitions whose lag is growing at `nowMs`.
std::int64_t growthStartMs(std::span<const ProgressSeries* const> partitions, const LagTrend& trend,
                           std::int64_t nowMs);

}  // namespace brokerscope
