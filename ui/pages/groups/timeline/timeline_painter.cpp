#include "ui/pages/groups/timeline/timeline_scene.h"

#include "core/groups/lag/group_activity.h"
#include "ui/pages/groups/timeline/bar_painter.h"
#include "ui/pages/groups/timeline/broker_lane.h"
#include "ui/pages/groups/timeline/lane_painter.h"
#include "ui/pages/groups/timeline/now_column.h"
#include "ui/pages/groups/timeline/rebalance_flags.h"
#include "ui/pages/groups/timeline/timeline_lanes.h"
#include "ui/pages/groups/timeline/timeline_legend.h"
#include "ui/style/palette.h"

#include <QCoreApplication>
#include <QPainter>

#include <algorithm>
#include <map>
#include <utility>

namespace brokerscope {
namespace {

constexpr int kPartialBlindHeight = 3;
constexpr qreal kBandStrength = 0.13;

// What lies under and over the rows: the selected rebalance, and gaps.
class GroundPainter {
public:
    GroundPainter(const TimeAxis& axis, const TimelineScene& scene)
        : m_painter(axis.painter()), m_axis(axis), m_scene(scene) {}

    void paintSelectedBand() {
        const auto& rebalances = m_scene.lanes.timeline()->rebalances;
        const int at = rebalanceWithNumber(rebalances, m_scene.selection.rebalance);
        if (at < 0) {
            return;
        }
        const QRect band = bandOf(rebalances[static_cast<std::size_t>(at)].span);
        if (!band.isEmpty()) {
            m_painter.fillRect(band, m_scene.palette.blend(m_scene.palette.accent, kBandStrength));
        }
    }

    // Above the bars: where no source looked, all rows are unknown; where one could not, a strip says so.
    void paintGaps() {
        // Those of different sources overlap, and one may reach back behind another.
        for (const bool isTotal : {false, true}) {
            std::map<EventSource, QRect> last;
            for (const BlindInterval& blind : m_scene.lanes.timeline()->lanes.blind) {
                const QRect band = blind.isTotal == isTotal ? bandOf(blind.span) : QRect();
                if (!band.isEmpty() && std::exchange(last[blind.source], band) != band) {
                    paintBlind(blind, band);
                }
            }
        }
    }

private:
    QRect bandOf(const LaneSpan& span) const {
        return m_axis.stretch(span.fromMs, std::min(span.toMs, m_scene.nowMs), m_scene.frame.timeArea());
    }

    void paintBlind(const BlindInterval& blind, QRect band) {
        if (hidesMembers(*m_scene.lanes.timeline(), blind)) {
            QColor veil = m_scene.palette.alternate;
            veil.setAlphaF(blind.isTotal ? 0.85F : 0.7F);
            m_painter.fillRect(band, veil);
            paintHatch(m_painter, band, m_scene.palette.frame, 8);
        }
        band.setHeight(kPartialBlindHeight);
        m_painter.fillRect(band, m_scene.palette.warning);
    }

    QPainter& m_painter;
    const TimeAxis& m_axis;
    const TimelineScene& m_scene;
};

}  // namespace

QColor ownerColour(const TimelineScene& scene, MemberIndex owner) {
    constexpr qreal kPaleStrength = 0.2;
    const QColor colour = scene.lanes.colourOf(owner);
    const bool isPale = scene.pointedMember != MemberIndex::None && scene.pointedMember != owner;
    return isPale ? scene.palette.blend(colour, kPaleStrength) : colour;
}

void paintTimeline(QPainter& painter, const TimelineScene& scene) {
    painter.fillRect(QRect(QPoint(), scene.frame.size), scene.palette.surface);
    if (scene.lanes.timeline() == nullptr) {
        return;
    }
    const TimeAxis axis(painter, scene.frame, scene.scale, scene.palette, scene.zone);
    GroundPainter ground(axis, scene);
    const QRect rows = scene.frame.rows();
    painter.save();
    painter.setClipRect(rows, Qt::IntersectClip);
    paintBrokerBands(axis, scene.brokerEvents, scene.nowMs);
    axis.paintGrid();
    ground.paintSelectedBand();
    LanePainter lanes(painter, scene);
    lanes.paintRow(0);
    const QRect scrolled = rows.adjusted(0, scene.layout.height(0), 0, 0);
    painter.save();
    painter.setClipRect(scrolled, Qt::IntersectClip);
    auto number = scene.layout.rowAt(scene.layout.height(0) + scene.frame.scroll);
    while (number && scene.frame.rowRect(scene.layout, *number).top() <= rows.bottom()) {
        lanes.paintRow(*number);
        paintNowCell(painter, scene, *number);
        number = scene.layout.rowAt(scene.layout.top(*number + 1));
    }
    paintNowOfBand(painter, scene);
    lanes.finish();
    painter.restore();
    ground.paintGaps();
    axis.paintMoment(scene.scale.isFollowing() ? scene.nowMs : -1, scene.palette.accent);
    axis.paintMoment(scene.selection.timeMs, scene.palette.accent);
    painter.restore();
    axis.paintRuler();
    if (scene.frame.hasBrokers) {
        paintBrokerLane(axis, scene.brokerEvents, scene.nowMs);
    }
    axis.paintName(scene.frame.flags(), QCoreApplication::translate("Timeline", "Rebalances"));
    paintFlags(painter, scene);
    paintNowHeader(painter, scene);
    if (scene.frame.hasLegend) {
        paintLegend(painter, scene);
    }
}

}  // namespace brokerscope
