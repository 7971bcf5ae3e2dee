#pragma once

#include "ui/pages/groups/timeline/time_ticks.h"
#include "ui/pages/groups/timeline/timeline_frame.h"

class QPainter;

namespace brokerscope {

struct Palette;

// Paints what all views on a time axis have around their rows. Borrows its arguments.
class TimeAxis {
public:
    TimeAxis(QPainter& painter, const TimelineFrame& frame, const TimeScale& scale, const Palette& palette,
             const QTimeZone& zone);

    QPainter& painter() const { return m_painter; }
    const TimelineFrame& frame() const { return m_frame; }
    const TimeScale& scale() const { return m_scale; }
    const Palette& palette() const { return m_palette; }

    // The part of `line` that a period covers, at least `minWidth` wide. Empty: it is out of view.
    QRect stretch(std::int64_t fromMs, std::int64_t toMs, const QRect& line, int minWidth = 1) const;

    void paintGrid() const;
    void paintRuler() const;
    void paintName(const QRect& line, const QString& name) const;       // of a row above the others
    void paintMoment(std::int64_t timeMs, const QColor& colour) const;  // a line through the rows; none below 0
    void paintPeriod(std::int64_t fromMs, std::int64_t toMs) const;     // tints the rows
    // Over the middle of the period, if that is in view.
    void paintRulerLabel(std::int64_t fromMs, std::int64_t toMs, const QString& text, const QColor& ground,
                         const QColor& pen) const;
    QString timeText(std::int64_t timeMs) const;  // "10:41:07", with milliseconds if a pixel is short enough

private:
    QPainter& m_painter;
    const TimelineFrame& m_frame;
    const TimeScale& m_scale;
    const Palette& m_palette;
    const QTimeZone& m_zone;
    std::vector<TimeTick> m_ticks;
};

}  // namespace brokerscope
