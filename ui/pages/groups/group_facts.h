#pragma once

#include "core/groups/timeline_snapshot.h"
#include "ui/models/groups/groups_feed.h"

#include <QStringList>

namespace brokerscope {

// The chips beside a group's name: "Stable", "consumer", "epoch 17", "lag 14". Either argument may be null.
QStringList groupFacts(const GroupListing* listing, const TimelineSnapshot* timeline);

// That part of each source which has it, one per line.
QString sourcesText(const std::vector<FeedSource>& sources, QString FeedSource::*part);

}  // namespace brokerscope
