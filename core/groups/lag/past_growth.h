#pragma once

#include "core/groups/lag/lag_episodes.h"
#include "core/groups/lag/offset_history.h"
#include "core/groups/lag/recorded_offsets.h"
#include "core/groups/timeline/timeline_snapshot.h"

namespace brokerscope {

// The periods in which a group read steadily, but more slowly than records were written, as its recorded commits and
// the log ends at `timesMs` show them. `history` has `reading` already. docs/reference/conclusions.md has the rules.
std::vector<LagEpisode> pastGrowth(const TimedOffsets& reading, const GroupHistory& history,
                                   const TimelineSnapshot& timeline, const std::set<std::int64_t>& timesMs);

}  // namespace brokerscope
