#pragma once

#include "core/groups/lag/group_lag.h"
#include "core/groups/timeline/timeline_snapshot.h"
#include "core/investigation/findings/finding_tallies.h"

namespace brokerscope {

// Reports the member or the host that the growing or stuck partitions of a group have in common. The relations put
// these findings in the place of those about each topic. `lag` is the latest reading, or empty.
void reportSharedOwners(const TimelineSnapshot& timeline, const GroupLag& lag, FindingTallies& tallies);

}  // namespace brokerscope
