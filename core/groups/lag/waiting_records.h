#pragma once

#include "core/groups/lag/offset_history.h"
#include "core/groups/timeline/timeline_snapshot.h"

namespace brokerscope {

// A client that commits only what it has read is silent both when it is dead and when its topic is quiet. Whether
// records were waiting for it before it departed distinguishes the two. Times are ms since 1970.

// The times at which the log ends would settle the latest doubtful departures.
std::set<std::int64_t> departureProbeTimes(const TimelineSnapshot& timeline);

inline constexpr std::int64_t kNothingWaited = -1;
// By time and member id: the last commit of a member that timed out, or kNothingWaited.
using SettledDepartures = std::map<std::pair<std::int64_t, std::string>, std::int64_t>;
// Adds the departures that the history decides.
void settleDepartures(const TimelineSnapshot& timeline, const GroupHistory& history, SettledDepartures& settled);

// The timeline with those causes in its departures and triggers; itself if there are none.
SharedTimeline withSettledDepartures(const SharedTimeline& timeline, const SettledDepartures& settled);

}  // namespace brokerscope
