#include "ui/pages/groups/timeline/timeline_scene.h"

#include "core/groups/lag/group_activity.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/groups/drawing/bar_painter.h"
#include "ui/pages/groups/timeline/broker_lane.h"
#include "ui/pages/groups/timeline/event_flags.h"
#include "ui/pages/groups/timeline/lane_painter.h"
#include "ui/pages/groups/timeline/now_column.h"
#include "ui/pages/groups/timeline/timeline_lanes.h"
#include "ui/pages/groups/timeline/timeline_legend.h"
#include "ui/pages/groups/timeline/unread_lanes.h"
#include "ui/style/palette.h"

#include <QCoreApplication>
#include <QPainter>

#include <algorithm>
#include <map>
#include <utility>

namespace brokerscope {
namespace {

constexpr int kPartialBlindHeight = 3;
constexpr int kTrackNameInset = 12;
constexpr int kTrackTopRoom = 4;
constexpr qreal kBandStrength = 0.16;
constexpr qreal kEventStrength = 0.08;
constexpr qreal kCalmStrength = 0.45;

// What lies under and over the rows: the selected event and rebalance, and gaps.
class GroundPainter {
public:
    GroundPainter(const TimeAxis& axis, const TimelineScene& scene)
        : m_painter(axis.painter()), m_axis(axis), m_scene(scene) {}

    void paintSelectedBands() {
        const auto shade = [this](const LaneSpan& span, qreal strength) {
            const QRect area = m_scene.frame.flags() | m_scene.frame.timeArea();
            m_painter.fillRect(m_axis.stretch(span.fromMs, std::min(span.toMs, m_scene.nowMs), area),
                               m_scene.palette.blend(m_scene.palette.accent, strength));
        };
        if (m_scene.selectedEvent.toMs > 0) {
            shade(m_scene.selectedEvent, kEventStrength);
        }
        const auto& rebalances = m_scene.lanes.timeline()->rebalances;
        if (const int at = rebalanceWithNumber(rebalances, m_scene.selection.rebalance); at >= 0) {
            shade(rebalances[static_cast<std::size_t>(at)].span, kBandStrength);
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

void paintUnreadRow(const TimeAxis& axis, const TimelineScene& scene) {
    QPainter& painter = axis.painter();
    const UnreadTrack& track = scene.unread.track();
    const TimelineSnapshot& timeline = *scene.lanes.timeline();
    const QRect row = scene.frame.unread().adjusted(0, kTrackTopRoom, 0, -1);
    painter.fillRect(row.left(), row.bottom() + 1, row.width(), 1, scene.palette.border);
    track.paint(axis, row, {.fromMs = timeline.firstMs, .toMs = scene.nowMs});
    const int text = QFontMetrics(scene.smallFont).height();
    const QRect name(kTrackNameInset, row.center().y() - text, scene.frame.gutter - kTrackNameInset, text);
    if (track.maximum() > 0) {
        const QString range = GroupTasks(timeline).hasTasks() || timeline.protocolType == "connect"
                                  ? QCoreApplication::translate("Timeline", "0 to %1 tasks")
                                  : QCoreApplication::translate("Timeline", "0 to %1 partitions");
        axis.paintName(name.translated(0, text + 1), range.arg(grouped(track.maximum())));
    }
    QFont bold = scene.smallFont;
    bold.setBold(true);
    painter.setFont(bold);
    painter.setPen(scene.palette.text);
    painter.drawText(name, Qt::AlignLeft | Qt::AlignVCenter, QCoreApplication::translate("Timeline", "Not consumed"));
}

}  // namespace

QColor foldHue(const TimelineScene& scene, MemberIndex member) {
    const bool isSecond = scene.folded->hasSecondColour({LaneKind::Member, static_cast<std::uint32_t>(member)});
    return isSecond ? scene.palette.ok : scene.palette.accent;
}

QColor memberBarColour(const TimelineScene& scene, MemberIndex member) {
    return scene.folded != nullptr ? scene.palette.blend(foldHue(scene, member), kCalmStrength)
                                   : scene.lanes.colourOf(member);
}

std::vector<MemberSilence> silencesOf(const TimelineScene& scene, MemberIndex member) {
    std::vector<MemberSilence> silences = scene.lanes.history(member).silences;
    for (MemberSilence& silence : silences) {
        silence.toMs = std::min(silence.toMs, scene.nowMs);
    }
    if (const std::int64_t sinceMs = scene.statuses != nullptr ? scene.statuses->silentSinceMs(member) : -1;
        sinceMs >= 0) {
        silences.push_back({.fromMs = sinceMs, .toMs = scene.nowMs});
    }
    return silences;
}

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
    paintBrokerBands(axis, scene.brokerEvents, scene.nowMs);
    ground.paintSelectedBands();
    painter.save();
    painter.setClipRect(rows, Qt::IntersectClip);
    axis.paintGrid();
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
    axis.paintName(scene.frame.flags(), QCoreApplication::translate("Timeline", "Events"));
    paintFlags(axis, layOutFlags(scene.events, scene.frame, scene.scale, scene.nowMs));
    paintUnreadRow(axis, scene);
    paintNowHeader(painter, scene);
    if (scene.frame.hasLegend) {
        paintLegend(painter, scene);
    }
}

}  // namespace brokerscope
