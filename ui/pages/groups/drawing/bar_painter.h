#pragma once

#include "core/groups/events/event_evidence.h"

#include <QColor>
#include <QRect>

class QPainter;

namespace brokerscope {

struct Palette;

// One bar of a lane, by how sure it is. Observed: filled. Inferred: lighter. Blind: hatched in grey. Thinned: filled,
// half as high. All of lines and boxes, so that it is the same in an SVG.
void paintBar(QPainter& painter, const QRect& rect, const QColor& colour, Certainty certainty, const Palette& palette);

// Diagonal lines within the rectangle, `distance` pixels apart.
void paintHatch(QPainter& painter, const QRect& rect, const QColor& colour, int distance = 6);

// Stripes over the bar of a member that has stopped. Those of neighbouring bars line up.
void paintSilence(QPainter& painter, const QRect& rect, const QColor& colour, const Palette& palette);

// A bar of a member that has no partitions.
void paintIdleBar(QPainter& painter, const QRect& rect, const QColor& colour, const Palette& palette);

// The square that stands for a member beside its name; returns its rectangle, at the left of `line`.
QRect paintChip(QPainter& painter, const QRect& line, const QColor& colour);

// A dashed line through the middle of the rectangle.
void paintGap(QPainter& painter, const QRect& rect, const QColor& colour);
// On the member's full colour, so that the contrast holds on a paler bar too.
void paintMemberLabel(QPainter& painter, const QRect& room, const QString& text, const QColor& colour);

}  // namespace brokerscope
