#pragma once

#include "core/groups/lag/group_lag.h"
#include "core/groups/timeline/timeline_snapshot.h"
#include "core/investigation/findings/finding.h"

namespace brokerscope {

// The findings that one group's timeline shows, whatever its sources; errors first. FindingAnalysis adds those that
// need the clients' other requests. Thread safe.
std::vector<Finding> groupFindings(const TimelineSnapshot& timeline, const GroupLag& lag = {});

}  // namespace brokerscope
