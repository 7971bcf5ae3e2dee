#pragma once

#include <QRect>
#include <QString>

#include <functional>

class QPainter;

namespace brokerscope {

struct Palette;
struct TimelineScene;

// Paints swatches with their meanings from left to right, as many as fit. Borrows its arguments.
class LegendLine {
public:
    LegendLine(QPainter& painter, const QRect& line, const Palette& palette);

    void add(const QString& text, const std::function<void(const QRect&)>& paintSwatch);

private:
    static constexpr int kInset = 12;

    QPainter& m_painter;
    QRect m_line;
    const Palette& m_palette;
    int m_left = kInset;
};

// The legend of a group's timeline.
void paintLegend(QPainter& painter, const TimelineScene& scene);

}  // namespace brokerscope
