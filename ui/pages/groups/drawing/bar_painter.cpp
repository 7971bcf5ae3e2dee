#include "ui/pages/groups/drawing/bar_painter.h"

#include "ui/style/member_colours.h"
#include "ui/style/palette.h"

#include <QLine>
#include <QPainter>
#include <QVarLengthArray>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr qreal kInferredStrength = 0.7;
constexpr int kDash = 4;

}  // namespace

void paintHatch(QPainter& painter, const QRect& rect, const QColor& colour, int distance) {
    const int height = rect.height() - 1;
    QVarLengthArray<QLine, 256> lines;
    // Upwards to the right, cut at both sides.
    const int first = rect.left() - height;
    for (int x = first - ((first + rect.bottom()) % distance + distance) % distance; x <= rect.right(); x += distance) {
        const int from = std::max(x, rect.left());
        const int to = std::min(x + height, rect.right());
        if (from < to || (from == to && height == 0)) {
            lines.append(QLine(from, rect.bottom() - (from - x), to, rect.bottom() - (to - x)));
        }
    }
    painter.setPen(colour);
    painter.drawLines(lines.data(), static_cast<int>(lines.size()));
}

void paintSilence(QPainter& painter, const QRect& rect, const QColor& colour, const Palette& palette) {
    painter.fillRect(rect, palette.blend(colour, 0.25));
    paintHatch(painter, rect, colour, 4);
}

void paintIdleBar(QPainter& painter, const QRect& rect, const QColor& colour, const Palette& palette) {
    painter.fillRect(rect, palette.blend(colour, 0.3));
}

QRect paintChip(QPainter& painter, const QRect& line, const QColor& colour) {
    constexpr int kChip = 10;
    const QRect chip(line.left(), line.top() + (line.height() - kChip) / 2, kChip, kChip);
    painter.fillRect(chip, colour);
    return chip;
}

void paintMemberLabel(QPainter& painter, const QRect& room, const QString& text, const QColor& colour) {
    constexpr int kFlags = Qt::AlignLeft | Qt::AlignVCenter | int{Qt::TextDontClip};
    painter.fillRect(painter.boundingRect(room, kFlags, text).intersected(room), colour);
    painter.setPen(memberLabelColour(colour));
    painter.drawText(room, kFlags, text);
}

void paintGap(QPainter& painter, const QRect& rect, const QColor& colour) {
    const int middle = rect.center().y();
    if (rect.width() <= 2 * kDash) {
        painter.fillRect(rect.left(), middle, rect.width(), 2, colour);
        return;
    }
    for (int x = rect.left(); x <= rect.right(); x += 2 * kDash) {
        painter.fillRect(x, middle, std::min(kDash, rect.right() - x + 1), 2, colour);
    }
}

void paintBar(QPainter& painter, const QRect& rect, const QColor& colour, Certainty certainty, const Palette& palette) {
    switch (certainty) {
        case Certainty::Observed:
            painter.fillRect(rect, colour);
            return;
        case Certainty::Inferred:
            painter.fillRect(rect, palette.blend(colour, kInferredStrength));
            return;
        case Certainty::Thinned:
            painter.fillRect(rect.adjusted(0, rect.height() / 4, 0, -rect.height() / 4), colour);
            return;
        case Certainty::Blind:
            paintHatch(painter, rect, palette.frame);
            return;
    }
}

}  // namespace brokerscope
