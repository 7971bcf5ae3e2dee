#pragma once

#include "ui/pages/groups/timeline/lane_layout.h"

#include <QString>

namespace brokerscope {

struct TimelineScene;

// What stands before a row.
struct LaneName {
    QString main;    // "c-1", "orders-0", "State"
    QString beside;  // "10.0.4.11"
    bool isMuted = false;
};

LaneName laneNameParts(LaneRow row, const TimelineScene& scene);

}  // namespace brokerscope
