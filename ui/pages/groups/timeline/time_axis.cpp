#include "ui/pages/groups/timeline/time_axis.h"

#include "core/groups/events/undated_time.h"
#include "ui/style/fonts.h"
#include "ui/style/palette.h"

#include <QPainter>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr int kTickRoom = 28;
constexpr int kTickLength = 4;
constexpr int kAxisNameInset = 12;
constexpr qreal kGridStrength = 0.6;

}  // namespace

TimeAxis::TimeAxis(QPainter& painter, const TimelineFrame& frame, const TimeScale& scale, const Palette& palette,
                   const QTimeZone& zone)
    : m_painter(painter)
    , m_frame(frame)
    , m_scale(scale)
    , m_palette(palette)
    , m_zone(zone)
    , m_ticks(timeTicks(scale, zone,
                        QFontMetrics(smallFont()).horizontalAdvance(QStringLiteral("00:00:00.000")) + kTickRoom)) {}

QRect TimeAxis::stretch(std::int64_t fromMs, std::int64_t toMs, const QRect& line, int minWidth) const {
    const int first = m_scale.pixelOf(fromMs);
    const int from = std::max(0, first);
    const int to = std::min(m_frame.timeWidth(), std::max(m_scale.pixelOf(toMs) + 1, first + minWidth));
    return {m_frame.gutter + from, line.top(), std::max(0, to - from), line.height()};
}

void TimeAxis::paintGrid() const {
    const QRect area = m_frame.timeArea();
    for (const TimeTick& tick : m_ticks) {
        m_painter.fillRect(area.left() + static_cast<int>(tick.x), area.top(), 1, area.height(),
                           m_palette.blend(m_palette.border, kGridStrength));
    }
}

void TimeAxis::paintName(const QRect& line, const QString& name) const {
    m_painter.setFont(smallFont());
    m_painter.setPen(m_palette.muted);
    m_painter.drawText(QRect(kAxisNameInset, line.top(), m_frame.gutter - kAxisNameInset, line.height()),
                       Qt::AlignLeft | Qt::AlignVCenter, name);
}

void TimeAxis::paintRuler() const {
    const QRect ruler = m_frame.ruler();
    const QRect labels = ruler.adjusted(0, 0, 0, -kTickLength);
    m_painter.fillRect(0, ruler.bottom(), m_frame.size.width(), 1, m_palette.border);
    paintName(labels, dayText(m_scale.fromMs(), m_zone));
    for (const TimeTick& tick : m_ticks) {
        const int x = ruler.left() + static_cast<int>(tick.x);
        if (x < ruler.left() || x > ruler.right()) {
            continue;
        }
        m_painter.fillRect(x, ruler.bottom() - kTickLength, 1, kTickLength, m_palette.frame);
        const QRect room = labels.adjusted(x + kTickLength - ruler.left(), 0, 0, 0);
        if (m_painter.fontMetrics().horizontalAdvance(tick.label) < room.width()) {
            m_painter.drawText(room, Qt::AlignLeft | Qt::AlignVCenter, tick.label);
        }
    }
}

void TimeAxis::paintMoment(std::int64_t timeMs, const QColor& colour) const {
    if (timeMs >= 0 && m_scale.shows(timeMs)) {
        m_painter.fillRect(stretch(timeMs, timeMs, m_frame.timeArea()), colour);
    }
}

void TimeAxis::paintPeriod(std::int64_t fromMs, std::int64_t toMs) const {
    constexpr float kPeriodAlpha = 0.14F;
    QColor tint = m_palette.accent;
    tint.setAlphaF(kPeriodAlpha);
    m_painter.fillRect(stretch(fromMs, toMs, m_frame.ruler() | m_frame.timeArea()), tint);
    paintMoment(fromMs, m_palette.accent);
    paintMoment(toMs, m_palette.accent);
}

void TimeAxis::paintRulerLabel(std::int64_t fromMs, std::int64_t toMs, const QString& text, const QColor& ground,
                               const QColor& pen) const {
    const QRect ruler = m_frame.ruler();
    const QRect period = stretch(fromMs, toMs, ruler);
    if (period.isEmpty() || text.isEmpty()) {
        return;
    }
    m_painter.setFont(smallFont());
    QRect label(0, 1, m_painter.fontMetrics().horizontalAdvance(text) + kAxisNameInset, ruler.height() - kTickLength);
    const int left = std::min(period.center().x() - (label.width() / 2), ruler.right() - label.width());
    label.moveLeft(std::max(ruler.left(), left));
    m_painter.fillRect(label, ground);
    m_painter.setPen(pen);
    m_painter.drawText(label, Qt::AlignCenter, text);
}

QString TimeAxis::timeText(std::int64_t timeMs) const {
    constexpr double kMaxExactMsPerPixel = 50;
    if (isUndated(timeMs)) {
        return {};
    }
    const QString clock = clockText(timeMs, m_zone);
    return m_scale.msPerPixel() <= kMaxExactMsPerPixel ? clock : clock.section(u'.', 0, 0);
}

}  // namespace brokerscope
