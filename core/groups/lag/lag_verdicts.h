#pragma once

#include "core/groups/lag/lag_status.h"
#include "core/groups/lag/offset_history.h"
#include "core/groups/lag/recorded_offsets.h"
#include "core/groups/timeline/timeline_snapshot.h"

namespace brokerscope {

// The verdict on each partition of a reading that `history` already has: that of judgeProgress(), unless the group's
// members or the bounds of the log explain the lag. docs/reference/conclusions.md has the rules.
LagStatus judgeLag(const TimedOffsets& reading, const GroupHistory& history, const TimelineSnapshot& timeline,
                   ClockOffset clock);

}  // namespace brokerscope
