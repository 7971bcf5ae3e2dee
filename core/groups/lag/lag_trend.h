#pragma once

#include "core/groups/lag/progress_verdicts.h"

namespace brokerscope {

// The shortest period over which anything is measured: two commits at the default interval.
inline constexpr std::int64_t kMinMeasuredMs = 10'000;
inline constexpr double kMaxReadShare = 0.9;  // of what is written, while the lag counts as growing
inline constexpr double kMinGrowth = 20;      // offsets; less may be chance

// Writing and reading, summed over some partitions. Rates are offsets per ms of late; -1 is unknown.
struct LagTrend {
    double written = -1;
    double maxSteadyWritten = -1;  // only if records arrived more than once
    double read = -1;
    // Neither is set while the error of the measurement leaves it open.
    bool isGrowing = false;
    bool keepsUp = false;
};

// Commits before `activeSinceMs` do not count.
LagTrend measureTrend(std::span<const ProgressSeries* const> partitions, std::int64_t activeSinceMs,
                      std::int64_t nowMs);

}  // namespace brokerscope
