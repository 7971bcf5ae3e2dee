#include "ui/pages/groups/timeline/timeline_legend.h"

#include "ui/pages/groups/timeline/bar_painter.h"
#include "ui/pages/groups/timeline/timeline_colours.h"
#include "ui/pages/groups/timeline/timeline_scene.h"
#include "ui/style/palette.h"

#include <QCoreApplication>
#include <QPainter>

namespace brokerscope {

void paintLegend(QPainter& painter, const TimelineScene& scene) {
    constexpr int kInset = 12;
    constexpr QSize kSwatch(22, 10);
    const Palette& palette = scene.palette;
    const QRect line = scene.frame.legend();
    painter.fillRect(line.left(), line.top(), line.width(), 1, palette.border);
    painter.setFont(scene.smallFont);
    int left = kInset;
    const auto add = [&](const char* label, const auto& paintSwatch) {
        const QString text = QCoreApplication::translate("Timeline", label);
        const QRect swatch(QPoint(left, line.top() + (line.height() - kSwatch.height()) / 2), kSwatch);
        const QRect room(swatch.right() + 6, line.top(), painter.fontMetrics().horizontalAdvance(text) + kInset,
                         line.height());
        left = room.right() + 6;
        if (room.right() <= line.right()) {
            paintSwatch(swatch);
            painter.setPen(palette.muted);
            painter.drawText(room, Qt::AlignLeft | Qt::AlignVCenter, text);
        }
    };
    const QColor member = memberColour(0);
    const auto bar = [&](const QColor& colour, Certainty certainty) {
        return [&, colour, certainty](const QRect& rect) { paintBar(painter, rect, colour, certainty, palette); };
    };
    add(QT_TRANSLATE_NOOP("Timeline", "assigned (a colour per member)"), bar(member, Certainty::Observed));
    add(QT_TRANSLATE_NOOP("Timeline", "inferred"), bar(member, Certainty::Inferred));
    add(QT_TRANSLATE_NOOP("Timeline", "no partitions"),
        [&](const QRect& rect) { paintIdleBar(painter, rect, member, palette); });
    add(QT_TRANSLATE_NOOP("Timeline", "member silent"),
        [&](const QRect& rect) { paintSilence(painter, rect, member, palette); });
    add(QT_TRANSLATE_NOOP("Timeline", "unassigned"),
        [&](const QRect& rect) { paintGap(painter, rect, palette.error); });
    add(QT_TRANSLATE_NOOP("Timeline", "rebalancing"),
        bar(stateColour(palette, "PreparingRebalance"), Certainty::Observed));
    add(QT_TRANSLATE_NOOP("Timeline", "no data"), bar(member, Certainty::Blind));
}

}  // namespace brokerscope
