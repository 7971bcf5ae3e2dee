#include "core/groups/lag/growth_start.h"

#include <algorithm>
#include <ranges>

namespace brokerscope {
namespace {

// Commits make the lag rise and fall, so only a longer time without a rise lies before the growth.
constexpr std::int64_t kMaxFlatLagMs = 90'000;
constexpr double kMinShareOfGrowth = 0.25;  // an earlier rise that is slower does not belong to it

}  // namespace

std::int64_t growthStartMs(std::span<const LagSample> samples, const LagTrend& trend) {
    const double growthPerMs = trend.written - trend.read;
    const double minPerMs = std::max((1 - kMaxReadShare) * trend.written, kMinShareOfGrowth * growthPerMs);
    LagSample lowest = samples.back();
    std::int64_t startMs = lowest.timeMs;
    std::int64_t previousMs = lowest.timeMs;
    for (const LagSample& sample : samples | std::views::reverse) {
        if (growthPerMs <= 0 || lowest.timeMs - previousMs > kMaxFlatLagMs) {
            break;
        }
        const bool isFarApart = previousMs - sample.timeMs > kMaxFlatLagMs;
        previousMs = sample.timeMs;
        const double rise = lowest.lag - sample.lag;
        const auto periodMs = static_cast<double>(lowest.timeMs - sample.timeMs);
        const bool isGrowth = rise >= minPerMs * periodMs;
        // It may have begun between the two samples.
        if (rise > 0 && (isGrowth || isFarApart)) {
            startMs = lowest.timeMs - static_cast<std::int64_t>(std::min(periodMs, rise / growthPerMs));
        }
        if (isGrowth) {
            lowest = sample;
        }
    }
    return startMs;
}

std::int64_t growthStartMs(std::span<const ProgressSeries* const> partitions, const LagTrend& trend,
                           std::int64_t nowMs) {
    const auto endCount = [](const ProgressSeries* series) { return series->ends.points().size(); };
    std::vector<LagSample> samples;
    for (const OffsetPoint& known : std::ranges::max(partitions, {}, endCount)->ends.points()) {
        LagSample& sample = samples.emplace_back(LagSample{.timeMs = known.timeMs});
        for (const ProgressSeries* series : partitions) {
            const std::int64_t end = series->ends.at(known.timeMs).offset;
            const std::int64_t committed = series->commits.at(known.timeMs).offset;
            if (end < 0 || committed < 0) {
                samples.pop_back();
                break;
            }
            sample.lag += static_cast<double>(std::max<std::int64_t>(0, end - committed));
        }
    }
    return samples.empty() ? nowMs : growthStartMs(samples, trend);
}

}  // namespace brokerscope
