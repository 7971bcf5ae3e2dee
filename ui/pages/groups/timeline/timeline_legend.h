#pragma once

class QPainter;

namespace brokerscope {

struct TimelineScene;

// What the bars mean, in the frame's legend line. Entries that do not fit are left out.
void paintLegend(QPainter& painter, const TimelineScene& scene);

}  // namespace brokerscope
