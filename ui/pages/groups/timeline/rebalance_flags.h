#pragma once

#include "ui/pages/groups/timeline/timeline_scene.h"

#include <QRect>

#include <vector>

namespace brokerscope {

// The label of one rebalance, or of several that are too close for one each.
struct RebalanceFlag {
    QRect rect;             // in the widget
    std::size_t first = 0;  // positions in the timeline's rebalances
    std::size_t last = 0;
    QString text;
};

// The flags of the rebalances in view, from left to right and none over another.
std::vector<RebalanceFlag> layoutFlags(const TimelineScene& scene);
void paintFlags(QPainter& painter, const TimelineScene& scene);

}  // namespace brokerscope
