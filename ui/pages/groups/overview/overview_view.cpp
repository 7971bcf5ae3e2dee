#include "ui/pages/groups/overview/overview_view.h"

#include "ui/pages/groups/drawing/bar_painter.h"
#include "ui/pages/groups/drawing/lane_tracks.h"
#include "ui/pages/groups/drawing/timeline_colours.h"
#include "ui/pages/groups/timeline/broker_lane.h"
#include "ui/pages/groups/timeline/timeline_legend.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/group_health.h"
#include "ui/parts/group_words.h"
#include "ui/style/fonts.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/behaviour/accessible_steps.h"
#include "ui/widgets/behaviour/pointer_watch.h"

#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>

#include <utility>

namespace brokerscope {
namespace {

using SpanKind = ActivitySpan::Kind;

constexpr int kLaneNameInset = 12;
constexpr int kLaneStarSize = 13;
constexpr int kMinSpanWidth = 3;
constexpr int kSnapPixels = 4;
constexpr int kPresenceHeight = 4;
constexpr int kSpanInset = 4;
constexpr qreal kPresenceStrength = 0.35;
constexpr int kResetMarkSize = 5;
constexpr int kLaneTextFlags = Qt::AlignLeft | Qt::AlignVCenter | int{Qt::TextSingleLine};

void paintActivity(QPainter& painter, const QRect& stretch, SpanKind kind, const Palette& palette) {
    const QRect thick = stretch.adjusted(0, kSpanInset, 0, -kSpanInset);
    const QRect thin = thick.adjusted(0, thick.height() - kPresenceHeight, 0, 0);
    switch (kind) {
        case SpanKind::NoMembers:
            painter.fillRect(thin, palette.border);
            return;
        case SpanKind::Members:
            painter.fillRect(thin, palette.blend(palette.ok, kPresenceStrength));
            return;
        case SpanKind::Unknown:
            painter.fillRect(thin, palette.surface);
            paintBar(painter, thin, {}, Certainty::Blind, palette);
            return;
        case SpanKind::Commit:
            painter.fillRect(thin, palette.ok);
            return;
        case SpanKind::Growing:
            painter.fillRect(thick, growthColour(palette));
            return;
        case SpanKind::Stalled:
            painter.fillRect(thick, palette.error);
            return;
        case SpanKind::Paused:
            painter.fillRect(thick, pauseColour(palette));
            return;
    }
}

// A triangle that points down at a line.
void paintResetMark(QPainter& painter, int x, const QRect& row, const Palette& palette) {
    const QRect line(x, row.top() + 2, 1, row.height() - 2 - kSpanInset);
    painter.fillRect(line, palette.accent);
    for (int half = 1; half < kResetMarkSize; ++half) {
        painter.fillRect(x - half, line.top(), (2 * half) + 1, kResetMarkSize + 1 - half, palette.accent);
    }
}

std::vector<std::int64_t> resetTimes(const TimelineSnapshot& timeline) {
    std::vector<std::int64_t> timesMs;
    for (const LaneMark& mark : timeline.lanes.marks) {
        if (mark.kind == LaneMark::Kind::OffsetReset || mark.kind == LaneMark::Kind::OffsetsSet) {
            timesMs.push_back(mark.timeMs);
        }
    }
    return timesMs;
}

QString activityName(SpanKind kind) {
    return QStringList{OverviewView::tr("no members"),  OverviewView::tr("has members"),
                       OverviewView::tr("commit"),      OverviewView::tr("unknown"),
                       OverviewView::tr("lag growing"), OverviewView::tr("short or planned pause"),
                       OverviewView::tr("not consumed")}
        .at(static_cast<int>(kind));
}

void paintActivityLegend(const TimeAxis& axis) {
    LegendLine legend(axis.painter(), axis.frame().legend(), axis.palette());
    for (const SpanKind kind : {SpanKind::Stalled, SpanKind::Paused, SpanKind::Growing, SpanKind::Members,
                                SpanKind::NoMembers, SpanKind::Unknown, SpanKind::Commit}) {
        legend.add(activityName(kind), [&axis, kind](QRect swatch) {
            if (kind == SpanKind::Commit) {
                swatch.setLeft(swatch.right() - 1);
            }
            paintActivity(axis.painter(), swatch.adjusted(0, -kSpanInset, 0, kSpanInset), kind, axis.palette());
        });
    }
    legend.add(OverviewView::tr("offsets reset"), [&axis](const QRect& swatch) {
        paintResetMark(axis.painter(), swatch.right() - kResetMarkSize, swatch.adjusted(0, -2, 0, kSpanInset),
                       axis.palette());
    });
}

// New lanes come last.
void keepOrder(std::vector<OverviewView::Lane>& lanes, const std::vector<OverviewView::Lane>& before) {
    std::map<std::string_view, std::size_t> positions;
    for (const OverviewView::Lane& lane : before) {
        positions.emplace(lane.health.listing.group, positions.size());
    }
    std::ranges::stable_sort(lanes, {}, [&positions](const OverviewView::Lane& lane) {
        const auto found = positions.find(lane.health.listing.group);
        return found != positions.end() ? found->second : positions.size();
    });
}

void paintOverviewStatus(const TimeAxis& axis, const QRect& row, const QString& text, StatusKind kind) {
    const bool isProblem = kind >= StatusKind::Warning;
    QFont font = smallFont();
    font.setBold(isProblem);
    const QRect cell = axis.frame().nowCell(row);
    axis.painter().setFont(font);
    axis.painter().setPen(isProblem ? statusColour(axis.palette(), kind) : axis.palette().muted);
    axis.painter().drawText(cell, kLaneTextFlags, QFontMetrics(font).elidedText(text, Qt::ElideRight, cell.width()));
}

}  // namespace

OverviewView::OverviewView(QWidget* parent) : TimeView(parent), m_pointer(new PointerWatch(*viewport())) {
    enableSpokenSteps(*this);
    setAccessibleName(tr("All groups"));
}

void OverviewView::setContent(Content content, std::int64_t endMs, bool isNewSource) {
    if (m_pointer->isPointing() && !isNewSource) {
        keepOrder(content.lanes, m_content.lanes);
    }
    QStringList names;
    for (const Lane& lane : content.lanes) {
        names.append(QString::fromStdString(lane.health.listing.group));
    }
    m_current = m_current < 0 ? -1 : static_cast<int>(names.indexOf(m_names.value(m_current)));
    if (names != std::exchange(m_names, names)) {
        m_elider = NameElider(names);
    }
    m_content = std::move(content);
    layOutRows();
    if (isNewSource) {
        restart(endMs, m_content.isLive);
    } else {
        advanceTo(endMs);
    }
}

TimelineFrame OverviewView::frame() const {
    TimelineFrame overview = basicFrame(true);
    overview.hasLegend = true;
    overview.hasBrokers = true;
    overview.hasFlags = false;
    return overview;
}

void OverviewView::layOutRows() {
    const int height = frame().rows().height();
    verticalScrollBar()->setRange(0, std::max(0, (static_cast<int>(m_names.size()) * rowHeight()) - height));
    verticalScrollBar()->setPageStep(height);
    verticalScrollBar()->setSingleStep(rowHeight());
}

QRect OverviewView::laneRect(int lane) const {
    const TimelineFrame now = frame();
    return {0, now.rowsTop() + (lane * rowHeight()) - now.scroll, now.size.width(), rowHeight()};
}

std::pair<int, int> OverviewView::lanesInView() const {
    const TimelineFrame now = frame();
    const int end = (now.scroll + now.rows().height() + rowHeight() - 1) / rowHeight();
    return {now.scroll / rowHeight(), std::min(end, static_cast<int>(m_names.size()))};
}

int OverviewView::laneAt(QPoint point) const {
    const TimelineFrame now = frame();
    const int lane = (point.y() - now.rowsTop() + now.scroll) / rowHeight();
    return now.rows().contains(point) && lane < m_names.size() ? lane : -1;
}

std::set<std::string> OverviewView::visibleGroups() const {
    std::set<std::string> groups;
    for (auto [lane, end] = lanesInView(); lane < end; ++lane) {
        groups.insert(m_names.at(lane).toStdString());
    }
    return groups;
}

const std::vector<ActivitySpan>& OverviewView::spansOf(int lane) {
    Lane& shown = m_content.lanes.at(static_cast<std::size_t>(lane));
    if (!shown.spans) {
        if (shown.timeline != nullptr) {
            shown.unread.emplace(unreadWithLag(*shown.timeline, shown.lag));
            shown.resetsMs = resetTimes(*shown.timeline);
        }
        return shown.spans.emplace(shown.timeline != nullptr ? groupActivity(*shown.timeline, shown.lag)
                                                             : std::vector<ActivitySpan>());
    }
    return *shown.spans;
}

// The one that is drawn last.
std::optional<ActivitySpan> OverviewView::spanAt(int lane, int x) {
    const std::vector<ActivitySpan>& spans = spansOf(lane);
    const auto found = std::find_if(spans.rbegin(), spans.rend(), [this, x](const ActivitySpan& span) {
        return x >= xOf(span.fromMs) - kSnapPixels && x <= xOf(std::min(span.toMs, nowMs())) + kSnapPixels;
    });
    return found != spans.rend() ? std::optional(*found) : std::nullopt;
}

void OverviewView::clickAt(QPoint point) {
    m_current = laneAt(point);
    if (m_current < 0) {
        return;
    }
    if (historyButton(m_current).contains(point)) {
        Q_EMIT allHistoryWanted();
        return;
    }
    std::int64_t timeMs = -1;
    if (frame().timeArea().contains(point)) {
        timeMs = std::min(scale().msAt(point.x() - frame().gutter), nowMs());
        // What ended a silence or a stall explains it.
        if (const auto span = spanAt(m_current, point.x()); span && span->kind >= SpanKind::Growing) {
            timeMs = span->kind == SpanKind::Paused ? span->fromMs : span->toMs;
        }
    }
    Q_EMIT groupOpened(m_names.at(m_current), timeMs == kStillGoing ? -1 : timeMs);
}

QString OverviewView::toolTipAt(QPoint point) {
    if (frame().brokers().contains(point)) {
        return brokerEventsAt(m_content.brokerEvents, scale(), point.x() - frame().gutter);
    }
    const int lane = laneAt(point);
    if (lane < 0) {
        return {};
    }
    QString text = overviewSummary(m_content.lanes.at(static_cast<std::size_t>(lane)).health);
    if (frame().timeArea().contains(point)) {
        const ActivitySpan span = spanAt(lane, point.x()).value_or(ActivitySpan());
        text = activityName(span.kind);
        if (span.kind >= SpanKind::Growing) {
            text = tr("%1 at %2, for %3")
                       .arg(text, clockText(span.fromMs, zone()), spanText(std::min(span.toMs, nowMs()) - span.fromMs));
        }
        const std::vector<std::int64_t>& resetsMs = m_content.lanes.at(static_cast<std::size_t>(lane)).resetsMs;
        const auto reset = std::ranges::find_if(
            resetsMs, [&](std::int64_t timeMs) { return std::abs(xOf(timeMs) - point.x()) <= kSnapPixels; });
        if (reset != resetsMs.end()) {
            text += u'\n' + tr("offsets reset at %1").arg(clockText(*reset, zone()));
        }
    }
    return m_names.at(lane) + u'\n' + text;
}

void OverviewView::moveCurrent(int lanes) {
    m_current = std::clamp(m_current + lanes, 0, static_cast<int>(m_names.size()) - 1);
    QScrollBar& bar = *verticalScrollBar();
    const int top = m_current * rowHeight();
    bar.setValue(std::min(top, std::max(bar.value(), top + rowHeight() - bar.pageStep())));
    const Lane& lane = m_content.lanes.at(static_cast<std::size_t>(m_current));
    QStringList parts{m_names.at(m_current), lane.isStarred ? tr("starred") : QString(), overviewSummary(lane.health),
                      historyNote(m_current)};
    parts.removeAll(QString());
    speakStep(*this, parts.join(QStringLiteral(", ")));
}

bool OverviewView::runKey(const QKeyEvent& event) {
    const int page = std::max(1, verticalScrollBar()->pageStep() / rowHeight());
    const QHash<int, int> steps{{Qt::Key_Up, -1}, {Qt::Key_Down, 1}, {Qt::Key_PageUp, -page}, {Qt::Key_PageDown, page}};
    if (steps.contains(event.key()) && !m_names.isEmpty()) {
        moveCurrent(steps.value(event.key()));
        return true;
    }
    if ((event.key() == Qt::Key_Return || event.key() == Qt::Key_Enter) && m_current >= 0) {
        Q_EMIT groupOpened(m_names.at(m_current), -1);
        return true;
    }
    return TimeView::runKey(event);
}

QString OverviewView::historyNote(int lane) const {
    if (!m_content.lanes.at(static_cast<std::size_t>(lane)).health.lacksPast) {
        return {};
    }
    if (m_content.history.isLoading && (m_content.history.isRequested || m_content.history.missingBytes == 0)) {
        return tr("Loading history…");
    }
    return m_content.history.missingBytes > 0 ? tr("History not loaded") : tr("History not available");
}

QString OverviewView::historyButtonText() const {
    const PastRecordsStatus& history = m_content.history;
    if (history.isRequested || history.missingBytes == 0 || m_content.isPaused) {
        return {};
    }
    return tr("Load all history (%1)").arg(bytesCountText(history.missingBytes));
}

// Above the line that shows whether the group has members.
QRect OverviewView::historyNoteRect(int lane) const {
    const QRect row = laneRect(lane);
    return {frame().gutter + Metrics::Spacing, row.top(),
            QFontMetrics(smallFont()).horizontalAdvance(historyNote(lane)),
            row.height() - kSpanInset - kPresenceHeight};
}

QRect OverviewView::historyButton(int lane) const {
    if (historyNote(lane).isEmpty()) {
        return {};
    }
    const QRect note = historyNoteRect(lane);
    const QRect button(note.right() + Metrics::Spacing, note.top(),
                       QFontMetrics(smallFont()).horizontalAdvance(historyButtonText()), note.height());
    return button & frame().timeArea();
}

void OverviewView::paintHistoryNote(const TimeAxis& axis, int lane) const {
    QPainter& painter = axis.painter();
    painter.setFont(smallFont());
    painter.setPen(axis.palette().muted);
    painter.drawText(historyNoteRect(lane) & frame().timeArea(), kLaneTextFlags, historyNote(lane));
    if (const QRect button = historyButton(lane); !button.isEmpty()) {
        painter.setPen(axis.palette().accent);
        painter.drawText(button, kLaneTextFlags, historyButtonText());
    }
}

void OverviewView::paintLane(const TimeAxis& axis, int lane) {
    QPainter& painter = axis.painter();
    const QRect row = laneRect(lane);
    if (lane == m_current && hasFocus()) {
        painter.fillRect(row, axis.palette().selection);
    }
    const std::vector<ActivitySpan>& spans = spansOf(lane);
    const auto present = std::ranges::find_if(
        spans, [](const ActivitySpan& span) { return span.kind <= SpanKind::Members && span.toMs == kStillGoing; });
    paintActivity(painter, axis.stretch(m_content.beginMs, present != spans.end() ? present->fromMs : nowMs(), row),
                  SpanKind::Unknown, axis.palette());
    std::pair<SpanKind, QRect> previous;
    for (const ActivitySpan& span : spans) {
        if (span.kind >= SpanKind::Paused) {
            break;  // the track has them
        }
        const int minWidth = span.kind >= SpanKind::Growing ? kMinSpanWidth : 1;
        const std::pair drawn(span.kind, axis.stretch(span.fromMs, std::min(span.toMs, nowMs()), row, minWidth));
        if (!drawn.second.isEmpty() && std::exchange(previous, drawn) != drawn) {
            paintActivity(painter, drawn.second, span.kind, axis.palette());
        }
    }
    const Lane& shown = m_content.lanes.at(static_cast<std::size_t>(lane));
    if (shown.unread) {
        shown.unread->paint(axis, row.adjusted(0, kSpanInset, 0, -kSpanInset),
                            {.fromMs = shown.timeline->firstMs, .toMs = nowMs()});
    }
    onePerPixel(shown.resetsMs, scale(), 0, scale().width(), std::identity(), [&](std::size_t /*reset*/, int pixel) {
        paintResetMark(painter, axis.frame().gutter + pixel, row, axis.palette());
    });
    if (shown.health.lacksPast) {
        paintHistoryNote(axis, lane);
    }
    painter.setOpacity(shown.health.isStale ? kStaleOpacity : 1);
    const int starSize = shown.isStarred ? kLaneStarSize : 0;
    const QRect name(kLaneNameInset, row.top(), axis.frame().gutter - kLaneNameInset - Metrics::Spacing - starSize,
                     row.height());
    painter.setFont(smallFont());
    painter.setPen(axis.palette().text);
    const QString text = m_elider.elided(m_names.at(lane), painter.fontMetrics(), name.width());
    painter.drawText(name, kLaneTextFlags, text);
    if (shown.isStarred) {
        const int left = name.left() + painter.fontMetrics().horizontalAdvance(text) + (Metrics::Spacing / 2);
        icon(QStringLiteral("star-filled"))
            .paint(&painter, left, row.center().y() - (starSize / 2), starSize, starSize);
    }
    paintOverviewStatus(axis, row, overviewSummary(shown.health), healthKind(shown.health));
    painter.setOpacity(1);
}

void OverviewView::paintHead(const TimeAxis& axis) const {
    QPainter& painter = axis.painter();
    const Palette& colours = axis.palette();
    const QRect brokers = axis.frame().brokers();
    const bool areBrokersKnown = !m_content.brokersKnown.empty() && m_content.brokersKnown.back().toMs >= nowMs();
    axis.paintRuler();
    paintActivity(painter, axis.stretch(m_content.beginMs, nowMs(), brokers), SpanKind::Unknown, colours);
    for (const LaneSpan& known : m_content.brokersKnown) {
        paintActivity(painter, axis.stretch(known.fromMs, std::min(known.toMs, nowMs()), brokers), SpanKind::Members,
                      colours);
    }
    paintBrokerLane(axis, m_content.brokerEvents, nowMs());
    painter.fillRect(0, brokers.bottom(), axis.frame().size.width(), 1, colours.border);
    const auto ongoing = std::ranges::find(m_content.brokerEvents, kStillGoing, &InvestigationEvent::toMs);
    if (ongoing != m_content.brokerEvents.end()) {
        paintOverviewStatus(axis, brokers, QString::fromStdString(ongoing->caption), StatusKind::Warning);
    } else {
        paintOverviewStatus(axis, brokers, areBrokersKnown ? tr("none missing") : tr("unknown"), StatusKind::Neutral);
    }
    const QRect column = axis.frame().nowColumn();
    painter.fillRect(column.left(), column.top(), 1, column.height(), colours.border);
    QFont bold = smallFont();
    bold.setBold(true);
    painter.setFont(bold);
    painter.setPen(colours.text);
    painter.drawText(axis.frame().nowCell(axis.frame().ruler()), kLaneTextFlags,
                     presentTitle(m_content.isLive, m_content.isPaused));
}

void OverviewView::paintPicture(QPainter& painter) {
    const TimelineFrame now = frame();
    const Palette& colours = Palette::of(palette());
    const TimeAxis axis(painter, now, scale(), colours, zone());
    painter.fillRect(QRect(QPoint(), now.size), colours.surface);
    painter.save();
    painter.setClipRect(now.rows(), Qt::IntersectClip);
    paintBrokerBands(axis, m_content.brokerEvents, nowMs());
    axis.paintGrid();
    for (auto [lane, end] = lanesInView(); lane < end; ++lane) {
        paintLane(axis, lane);
    }
    painter.restore();
    paintHead(axis);
    paintActivityLegend(axis);
    paintMarkers(axis);
}

}  // namespace brokerscope
