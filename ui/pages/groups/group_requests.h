#pragma once

#include "core/groups/lag/group_lag.h"
#include "core/groups/timeline/timeline_snapshot.h"
#include "ui/workspace/location.h"

namespace brokerscope {

struct BrokerVersions;

// Compose, filled in with a request that changes a group. Nothing: the broker does not support it for that kind of
// group, or there is nothing to change.

std::optional<Location> memberRemoval(const TimelineSnapshot& timeline, MemberIndex member,
                                      const BrokerVersions& versions);
// For the partitions of `lag` that have an offset. If `selected` names a partition, only for that one; a share group
// loses those of the whole topic.
std::optional<Location> offsetDeletion(const KafkaObject& selected, const GroupLag& lag,
                                       const BrokerVersions& versions);

}  // namespace brokerscope
