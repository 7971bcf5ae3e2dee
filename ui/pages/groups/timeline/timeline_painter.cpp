#include "ui/pages/groups/timeline/timeline_scene.h"

#include "ui/pages/groups/timeline/bar_painter.h"
#include "ui/pages/groups/timeline/lane_painter.h"
#include "ui/pages/groups/timeline/now_column.h"
#include "ui/pages/groups/timeline/rebalance_flags.h"
#include "ui/pages/groups/timeline/time_ticks.h"
#include "ui/pages/groups/timeline/timeline_lanes.h"
#include "ui/pages/groups/timeline/timeline_legend.h"
#include "ui/style/palette.h"

#include <QCoreApplication>
#include <QFontMetrics>
#include <QPainter>

#include <algorithm>
#include <map>
#include <utility>

namespace brokerscope {
namespace {

constexpr int kTickRoom = 28;
constexpr int kPartialBlindHeight = 3;
constexpr qreal kBandStrength = 0.13;
constexpr qreal kGridStrength = 0.6;

// What lies under and over the rows: grid, bands, ruler.
class GroundPainter {
public:
    GroundPainter(QPainter& painter, const TimelineScene& scene)
        : m_painter(painter), m_scene(scene), m_area(scene.frame.timeArea()) {}

    void paintUnder() {
        const QFontMetrics metrics(m_scene.smallFont);
        m_ticks = timeTicks(m_scene.scale, m_scene.zone,
                            metrics.horizontalAdvance(QStringLiteral("00:00:00.000")) + kTickRoom);
        for (const TimeTick& tick : m_ticks) {
            m_painter.fillRect(m_area.left() + static_cast<int>(tick.x), m_area.top(), 1, m_area.height(),
                               m_scene.palette.blend(m_scene.palette.border, kGridStrength));
        }
        paintSelectedBand();
    }

    // Above the bars: what they show is not known to have lasted.
    void paintGaps() { paintBlind(); }

    void paintRuler() {
        const QRect ruler(0, 0, m_scene.frame.size.width(), m_scene.frame.line);
        m_painter.fillRect(ruler.left(), ruler.bottom(), ruler.width(), 1, m_scene.palette.border);
        m_painter.setFont(m_scene.smallFont);
        m_painter.setPen(m_scene.palette.muted);
        m_painter.drawText(QRect(12, 0, m_scene.frame.gutter - 12, ruler.height() - 4),
                           Qt::AlignLeft | Qt::AlignVCenter, dayText(m_scene.scale.fromMs(), m_scene.zone));
        m_painter.drawText(QRect(12, ruler.height(), m_scene.frame.gutter - 12, ruler.height()),
                           Qt::AlignLeft | Qt::AlignVCenter, QCoreApplication::translate("Timeline", "Rebalances"));
        m_painter.save();
        m_painter.setClipRect(m_scene.frame.ruler(), Qt::IntersectClip);
        for (const TimeTick& tick : m_ticks) {
            const int x = m_area.left() + static_cast<int>(tick.x);
            m_painter.fillRect(x, ruler.bottom() - 4, 1, 4, m_scene.palette.frame);
            if (x + 4 + m_painter.fontMetrics().horizontalAdvance(tick.label) <= m_scene.frame.ruler().right()) {
                m_painter.drawText(QRect(x + 4, 0, 120, ruler.height() - 4), Qt::AlignLeft | Qt::AlignVCenter,
                                   tick.label);
            }
        }
        m_painter.restore();
    }

    void paintOver() {
        const int now = m_scene.scale.pixelOf(m_scene.nowMs);
        if (m_scene.scale.isFollowing() && now < m_area.width()) {
            m_painter.fillRect(m_area.left() + now, m_area.top(), 1, m_area.height(), m_scene.palette.accent);
        }
        for (const auto& [ms, colour] : {std::pair(m_scene.hoveredMs, m_scene.palette.muted),
                                         std::pair(m_scene.selection.timeMs, m_scene.palette.accent)}) {
            if (ms >= 0 && m_scene.scale.shows(ms)) {
                m_painter.fillRect(m_area.left() + m_scene.scale.pixelOf(ms), m_area.top(), 1, m_area.height(), colour);
            }
        }
    }

private:
    QRect bandOf(const LaneSpan& span) const {
        const int from = std::max(0, m_scene.scale.pixelOf(span.fromMs));
        const int to = std::min(m_area.width(), m_scene.scale.pixelOf(std::min(span.toMs, m_scene.nowMs)) + 1);
        return {m_area.left() + from, m_area.top(), std::max(0, to - from), m_area.height()};
    }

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

    // Where no source looked, all rows are unknown; where one could not, a strip says so.
    void paintBlind() {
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

    void paintBlind(const BlindInterval& blind, QRect band) {
        // Records that do not come look as those of a calm group: answers alone show that the broker is there.
        if (blind.isTotal || blind.source == EventSource::Describe) {
            QColor veil = m_scene.palette.alternate;
            veil.setAlphaF(blind.isTotal ? 0.85F : 0.7F);
            m_painter.fillRect(band, veil);
            paintHatch(m_painter, band, m_scene.palette.frame, 8);
        }
        band.setHeight(kPartialBlindHeight);
        m_painter.fillRect(band, m_scene.palette.warning);
    }

    QPainter& m_painter;
    const TimelineScene& m_scene;
    QRect m_area;
    std::vector<TimeTick> m_ticks;
};

}  // namespace

void paintTimeline(QPainter& painter, const TimelineScene& scene) {
    painter.fillRect(QRect(QPoint(), scene.frame.size), scene.palette.surface);
    if (scene.lanes.timeline() == nullptr) {
        return;
    }
    GroundPainter ground(painter, scene);
    const QRect rows = scene.frame.rows();
    painter.save();
    painter.setClipRect(rows, Qt::IntersectClip);
    ground.paintUnder();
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
    ground.paintOver();
    painter.restore();
    ground.paintRuler();
    paintFlags(painter, scene);
    paintNowHeader(painter, scene);
    if (scene.frame.hasLegend) {
        paintLegend(painter, scene);
    }
}

}  // namespace brokerscope
