#pragma once

#include "core/groups/detail/lag_status.h"
#include "core/groups/timeline_snapshot.h"
#include "core/lag/detail/offset_history.h"
#include "core/lag/recorded_offsets.h"

#include <array>

namespace brokerscope {

// A record that has waited for less is no sign of a problem.
inline constexpr std::int64_t kMinBehindMs = 20'000;
// The periods over which writing and reading are compared; the log ends at their starts should be probed.
inline constexpr std::array<std::int64_t, 3> kRateWindowsMs{30'000, 90'000, 300'000};

// The verdict on each partition of a reading that `history` already has. docs/lag.md has the rules.
LagStatus judgeLag(const TimedOffsets& reading, const GroupHistory& history, const TimelineSnapshot& timeline);

}  // namespace brokerscope
