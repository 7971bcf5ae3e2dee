#include "ui/pages/groups/timeline/timeline_legend.h"

#include "ui/pages/groups/drawing/bar_painter.h"
#include "ui/pages/groups/drawing/timeline_colours.h"
#include "ui/pages/groups/timeline/timeline_lanes.h"
#include "ui/pages/groups/timeline/timeline_scene.h"
#include "ui/style/fonts.h"
#include "ui/style/palette.h"

#include <QCoreApplication>
#include <QPainter>

namespace brokerscope {

LegendLine::LegendLine(QPainter& painter, const QRect& line, const Palette& palette)
    : m_painter(painter), m_line(line), m_palette(palette) {
    painter.fillRect(line.left(), line.top(), line.width(), 1, palette.border);
}

void LegendLine::add(const QString& text, const std::function<void(const QRect&)>& paintSwatch) {
    constexpr QSize kSwatch(22, 10);
    constexpr int kGap = 6;
    m_painter.setFont(smallFont());
    const QRect swatch(QPoint(m_left, m_line.top() + ((m_line.height() - kSwatch.height()) / 2)), kSwatch);
    const QRect room(swatch.right() + kGap, m_line.top(), m_painter.fontMetrics().horizontalAdvance(text) + kInset,
                     m_line.height());
    m_left = room.right() + kGap;
    if (room.right() <= m_line.right()) {
        paintSwatch(swatch);
        m_painter.setPen(m_palette.muted);
        m_painter.drawText(room, Qt::AlignLeft | Qt::AlignVCenter, text);
    }
}

void paintLegend(QPainter& painter, const TimelineScene& scene) {
    const Palette& palette = scene.palette;
    LegendLine legend(painter, scene.frame.legend(), palette);
    const auto add = [&legend](const char* label, const auto& paintSwatch) {
        legend.add(QCoreApplication::translate("Timeline", label), paintSwatch);
    };
    const QColor member = memberColour(0);
    const auto bar = [&](const QColor& colour, Certainty certainty) {
        return [&, colour, certainty](const QRect& rect) { paintBar(painter, rect, colour, certainty, palette); };
    };
    add(QT_TRANSLATE_NOOP("Timeline", "not consumed"), bar(palette.error, Certainty::Observed));
    add(QT_TRANSLATE_NOOP("Timeline", "short or planned pause"), bar(pauseColour(palette), Certainty::Observed));
    if (scene.folded != nullptr) {
        add(QT_TRANSLATE_NOOP("Timeline", "read"), bar(readColour(palette), Certainty::Observed));
        add(QT_TRANSLATE_NOOP("Timeline", "member"), bar(memberBarColour(scene, {}), Certainty::Observed));
        add(QT_TRANSLATE_NOOP("Timeline", "member silent"),
            [&](const QRect& rect) { paintSilence(painter, rect, foldHue(scene, {}), palette); });
        add(QT_TRANSLATE_NOOP("Timeline", "timed out"),
            [&](const QRect& rect) { painter.fillRect(rect.adjusted(rect.width() - 3, 0, 0, 0), palette.error); });
        add(QT_TRANSLATE_NOOP("Timeline", "lag growing"), bar(growthColour(palette), Certainty::Observed));
        add(QT_TRANSLATE_NOOP("Timeline", "no data"), bar(member, Certainty::Blind));
        return;
    }
    if (scene.lanes.timeline()->lanes.members.empty()) {
        add(QT_TRANSLATE_NOOP("Timeline", "commit"),
            [&](const QRect& rect) { painter.fillRect(rect.adjusted(rect.width() - 2, 0, 0, 0), palette.ok); });
    }
    add(QT_TRANSLATE_NOOP("Timeline", "assigned (a colour per member)"), bar(member, Certainty::Observed));
    if (GroupTasks(*scene.lanes.timeline()).hasTasks()) {
        add(QT_TRANSLATE_NOOP("Timeline", "standby or warm-up"),
            [&](const QRect& rect) { painter.fillRect(rect.adjusted(0, rect.height() - 2, 0, 0), member); });
    }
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
    const auto line = [&](const QColor& colour) {
        return [&, colour](const QRect& rect) { painter.fillRect(rect.adjusted(0, 3, 0, -3), colour); };
    };
    add(QT_TRANSLATE_NOOP("Timeline", "lag problem"), line(palette.error));
    if (!scene.lanes.timeline()->lanes.blind.empty()) {
        add(QT_TRANSLATE_NOOP("Timeline", "gap in a source"), line(palette.warning));
    }
}

}  // namespace brokerscope
