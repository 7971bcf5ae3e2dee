#pragma once

#include "core/groups/lag/group_lag.h"
#include "core/groups/timeline/timeline_snapshot.h"
#include "core/investigation/findings/finding_tallies.h"

namespace brokerscope {

// What the rules on restarts must know of a group's clients.
struct RestartContext {
    bool neverLeave = false;           // they time out even if they are closed
    std::set<std::string> duplicates;  // instance ids that two processes share
};

// Reports RESTART_LOOP. A loop whose departures share a partition or a host is one finding that says so. Returns the
// members that came and went, each with whether that did harm. `lag` is the latest reading, or empty.
std::map<MemberIndex, bool> reportRestarts(const TimelineSnapshot& timeline, const GroupLag& lag,
                                           const RestartContext& context, FindingTallies& tallies);

}  // namespace brokerscope
