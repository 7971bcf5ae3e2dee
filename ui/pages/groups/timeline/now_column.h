#pragma once

#include "ui/pages/groups/timeline/timeline_scene.h"

namespace brokerscope {

// These paint the column at the right of a timeline, and nothing if the scene has no statuses.

// Its border, its title, the state of the group, and how many partitions are not read.
void paintNowHeader(QPainter& painter, const TimelineScene& scene);
// `number` is a row of the layout. A stalled partition also gets a line under its bar.
void paintNowCell(QPainter& painter, const TimelineScene& scene, int number);
// One cell for all partitions of the band.
void paintNowOfBand(QPainter& painter, const TimelineScene& scene);

// What a click at that point of the members' heading switches.
enum class HeadingLink : std::uint8_t { None, Colours };
HeadingLink headingLinkAt(const TimelineScene& scene, const QRect& heading, QPoint point);

}  // namespace brokerscope
