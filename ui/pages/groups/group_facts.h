#pragma once

#include "core/groups/lag/group_lag.h"
#include "core/groups/timeline/timeline_snapshot.h"

#include <QStringList>

namespace brokerscope {

// The chips beside a group's name: "Stable", "consumer", "epoch 17". Either argument may be null.
QStringList groupFacts(const GroupListing* listing, const TimelineSnapshot* timeline);

}  // namespace brokerscope
