#pragma once

#include "core/groups/lag/group_lag.h"
#include "core/groups/timeline/timeline_snapshot.h"

#include <QStringList>

namespace brokerscope {

// The facts beside a group's name: "Stable", "classic", "range", "16 members". Either argument may be null.
QStringList groupFacts(const GroupListing* listing, const TimelineSnapshot* timeline);
// Its epoch and its coordinator, a line each.
QString groupToolTip(const GroupListing* listing, const TimelineSnapshot* timeline);

}  // namespace brokerscope
