#pragma once

#include "ui/pages/groups/timeline/timeline_scene.h"

namespace brokerscope {

// These paint the column at the right of a timeline, and nothing if the scene has no statuses.

// Its border, its title, and the state of the group.
void paintNowHeader(QPainter& painter, const TimelineScene& scene);
// `number` is a row of the layout. A stalled partition also gets a line under its bar.
void paintNowCell(QPainter& painter, const TimelineScene& scene, int number);
// One cell for all partitions of the band.
void paintNowOfBand(QPainter& painter, const TimelineScene& scene);

}  // namespace brokerscope
