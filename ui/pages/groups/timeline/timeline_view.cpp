#include "ui/pages/groups/timeline/timeline_view.h"

#include "ui/pages/groups/timeline/broker_lane.h"
#include "ui/pages/groups/timeline/event_flags.h"
#include "ui/pages/groups/timeline/fold_painter.h"
#include "ui/pages/groups/timeline/now_column.h"
#include "ui/pages/groups/timeline/time_axis.h"
#include "ui/pages/groups/timeline/time_ticks.h"
#include "ui/style/fonts.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/behaviour/accessible_steps.h"
#include "ui/widgets/behaviour/pointer_watch.h"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QScrollBar>

#include <algorithm>
#include <array>
#include <functional>
#include <limits>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kFewMembers = 12;  // of more, only those of the time in view have lanes
constexpr int kLinesForFullTrack = 11;   // a lower view has a lower track
constexpr int kLowTrackPadding = 8;

}  // namespace

TimelineView::TimelineView(QWidget* parent) : TimeView(parent), m_pointer(new PointerWatch(*viewport())) {
    enableSpokenSteps(*this);
    setAccessibleName(tr("Timeline"));
    updateSizes();
}

void TimelineView::setTimeline(const SharedTimeline& timeline, bool isLive, Statuses statuses) {
    m_statuses = std::move(statuses);
    m_lanes.setTimeline(timeline);
    m_unread = {};
    m_unread.setTimeline(timeline);
    m_folds = {};
    m_events.clear();
    m_selectedEvent = {};
    m_partitionsTouched = false;
    m_pointedMember = MemberIndex::None;
    m_layout.setMembersOpen(true);
    updateLayout();
    verticalScrollBar()->setValue(0);
    restart(timeline != nullptr ? timeline->lastMs : 0, isLive);
    select({});
}

void TimelineView::refresh(const SharedTimeline& timeline, std::int64_t endMs, Statuses statuses) {
    const SharedTimeline before = shown();
    const bool changed = m_lanes.update(timeline) || statuses != m_statuses;
    m_statuses = std::move(statuses);
    if (changed && before != nullptr && timeline != nullptr) {
        followPartition(m_selection, *before, m_lanes);
    }
    if (changed) {
        m_unread.setTimeline(shown());
    }
    const std::int64_t last = m_lanes.timeline() != nullptr ? m_lanes.timeline()->lastMs : 0;
    const std::int64_t now = std::max(endMs, last);
    // Less than a pixel is not seen, but the Now column counts seconds.
    if (!changed && !m_areFoldsHeld &&
        static_cast<double>(now - nowMs()) < std::clamp(scale().msPerPixel(), 1.0, 1000.0)) {
        return;
    }
    advanceTo(now);
    if (changed || m_areFoldsHeld) {
        // Rows that are held must not refer to lanes that are gone.
        updateLayout(m_pointer->isPointing() && before != nullptr && shown() != nullptr &&
                     before->lanes.partitions.size() == shown()->lanes.partitions.size() &&
                     before->lanes.members.size() <= shown()->lanes.members.size());
    } else {
        layOutRows();
    }
}

void TimelineView::setWords(TimelineWords words) {
    m_words = std::move(words);
    viewport()->update();
}

void TimelineView::setEvents(std::vector<InvestigationEvent> events) {
    m_events = std::move(events);
    viewport()->update();
}

void TimelineView::setLag(const GroupLag& lag) {
    if (m_unread.setLag(lag)) {
        viewport()->update();
    }
}

void TimelineView::selectEvent(std::int64_t fromMs, std::int64_t toMs) {
    m_selectedEvent = {.fromMs = fromMs, .toMs = toMs};
    viewport()->update();
}

void TimelineView::setBrokerEvents(std::vector<InvestigationEvent> events) {
    m_brokerEvents = std::move(events);
    updateSizes();
}

const FoldedRows* TimelineView::folded() const {
    return m_isColouredByOwner || m_folds.isEmpty() ? nullptr : &m_folds;
}

void TimelineView::updateFolds(bool mayHold) {
    FoldedRows folds = shown() != nullptr ? m_folds : FoldedRows();
    if (shown() != nullptr) {
        folds.update(*shown(), m_layout.partitions(),
                     m_statuses != nullptr ? std::span(m_statuses->problems()) : std::span<const std::uint32_t>());
    }
    m_areFoldsHeld = mayHold && !folds.hasSameRows(m_folds);
    if (!m_areFoldsHeld) {
        m_folds = std::move(folds);
        m_lanes.setNamePrefix(m_folds.prefix());
    }
}

void TimelineView::updateLayout(bool mayHoldFolds) {
    if (!m_partitionsTouched) {
        m_layout.setPartitionsOpen(true);
    }
    m_layout.setPartitions(m_lanes.partitionOrder());
    updateFolds(mayHoldFolds);
    layOutRows();
    if (m_layout.sizes().ownRows > 0) {
        orderPartitionRows();
    }
}

void TimelineView::orderPartitionRows() {
    TimelineLanes::Rows order = m_lanes.partitionOrder();
    if (const auto ownRows = static_cast<std::size_t>(m_layout.sizes().ownRows); ownRows > 0) {
        const auto own = std::span(m_statuses->problems()).first(ownRows);
        std::ranges::stable_partition(order, [own](std::uint32_t lane) { return std::ranges::count(own, lane) > 0; });
    }
    m_layout.setPartitions(std::move(order));
}

void TimelineView::layOutRows() {
    const bool areMany = m_lanes.timeline() != nullptr && m_lanes.timeline()->lanes.members.size() > kFewMembers;
    if (folded() == nullptr) {
        m_layout.setMembers(areMany ? m_lanes.memberOrder(scale().fromMs(), scale().toMs()) : m_lanes.memberOrder());
    }
    updateSizes();
}

void TimelineView::setColourByOwner(bool isOn) {
    m_isColouredByOwner = isOn;
    if (m_selection.row && !m_selection.row->isLane()) {
        select({std::nullopt, m_selection.timeMs, -1, m_selection.rebalance});
    }
    m_partitionsTouched = false;
    updateLayout();
}

void TimelineView::setLegendVisible(bool isVisible) {
    m_hasLegend = isVisible;
    updateSizes();
}

// Returns the height of the rows at their full size.
int TimelineView::fitSections(int height) {
    m_layout.setList({});
    LaneCounts counts{.mayBeBand = !m_partitionsTouched || !m_layout.arePartitionsOpen()};
    counts.members = m_layout.areMembersOpen() ? static_cast<int>(m_layout.members().size()) : 0;
    if (shown() != nullptr && m_layout.arePartitionsOpen()) {
        counts.partitions = static_cast<int>(m_layout.partitions().size());
        counts.problems = m_statuses != nullptr ? static_cast<int>(m_statuses->problems().size()) : 0;
    }
    const LaneSizes full =
        fittingLaneSizes(std::numeric_limits<int>::max(), counts, QFontMetrics(smallFont()).height());
    const double rowsHeight =
        full.state + (2 * full.heading) + (counts.members * full.member) + (counts.partitions * full.partition);
    const int ownRows = m_layout.sizes().ownRows;
    m_layout.setSizes(fittingLaneSizes(height, counts, QFontMetrics(smallFont()).height()));
    if (m_layout.sizes().ownRows != ownRows) {
        orderPartitionRows();
    }
    return static_cast<int>(std::min<double>(rowsHeight, QWIDGETSIZE_MAX / 2.0));
}

void TimelineView::updateSizes() {
    const TimelineFrame now = frame();
    const int height = now.rows().height() - Metrics::Spacing / 2;
    const int rowsHeight = folded() != nullptr ? m_folds.layOut(m_layout, {scale().fromMs(), scale().toMs()}, height,
                                                                QFontMetrics(smallFont()).height())
                                               : fitSections(height);
    const int fullHeight = now.unread().top() + (2 * now.line) + rowsHeight + (m_hasLegend ? now.line : 0) +
                           (2 * frameWidth()) + Metrics::Spacing;
    if (std::exchange(m_fullHeight, fullHeight) != fullHeight) {
        updateGeometry();
    }
    verticalScrollBar()->setRange(0, std::max(0, m_layout.contentHeight() - height));
    verticalScrollBar()->setPageStep(std::max(0, height - m_layout.height(0)));
    verticalScrollBar()->setSingleStep(rowHeight());
    viewport()->update();
}

// Commits from before anything was known of the group itself give nothing to draw.
std::int64_t TimelineView::dataBeginMs() const {
    if (m_lanes.timeline() == nullptr) {
        return nowMs();
    }
    const auto& states = m_lanes.timeline()->lanes.states;
    const auto known = std::ranges::find_if(states, [](const StateInterval& one) { return !one.state.empty(); });
    const auto& members = m_lanes.timeline()->lanes.members;
    const bool hasMember = !members.empty() && !members.front().intervals.empty();
    const std::int64_t begin = std::min(known != states.end() ? known->span.fromMs : kStillGoing,
                                        hasMember ? members.front().intervals.front().span.fromMs : kStillGoing);
    return begin == kStillGoing ? m_lanes.timeline()->firstMs : begin;
}

TimelineFrame TimelineView::frame() const {
    TimelineFrame frame = basicFrame(m_statuses != nullptr);
    frame.hasLegend = m_hasLegend;
    frame.hasBrokers = !m_brokerEvents.empty();
    const bool isLow = frame.size.height() < kLinesForFullTrack * frame.line;
    frame.unreadHeight = isLow ? frame.line + kLowTrackPadding : 2 * frame.line;
    return frame;
}

std::optional<TimelineHit> TimelineView::hitAt(QPoint point) {
    const TimelineFrame now = frame();
    std::optional<TimelineHit> hit = hitTest(point, now, m_layout, scale(), m_lanes);
    if (hit && hit->row && hit->part == TimelineHit::Part::Bars && m_folds.parentOf(*hit->row) == hit->row) {
        const LaneRow lane = laneInFold(*hit->row, rowRect(*hit->row), point.y(), hit->timeMs, scene(now));
        hitLane(*hit, lane, point.x() - now.gutter, scale(), m_lanes);
    }
    return hit;
}

const InvestigationEvent* TimelineView::eventAt(QPoint point) const {
    return flagAt(layOutFlags(m_events, frame(), scale(), nowMs()), frame(), point);
}

std::optional<int> TimelineView::rowNumberOf(LaneRow row) const {
    const std::optional<int> number = m_layout.numberOf(row);
    return number || folded() == nullptr ? number : m_layout.numberOf(m_folds.parentOf(row).value_or(row));
}

void TimelineView::setPartitionsOpen(bool open) {
    m_partitionsTouched = true;
    m_layout.setPartitionsOpen(open);
    m_folds.setTopicsOpen(open);
    updateSizes();
}

void TimelineView::select(const TimelineSelection& selection) {
    if (selection == m_selection) {
        return;
    }
    m_selection = selection;
    viewport()->update();
    updateAccessibleText();
    Q_EMIT selectionChanged(m_selection);
}

void TimelineView::selectRow(LaneRow row) {
    TimelineSelection selection = m_selection;
    selection.row = m_lanes.shownRow(row);
    selection.interval = -1;
    if (const auto number = rowNumberOf(*selection.row)) {
        ensureVisible(*number);
    }
    select(selection);
}

void TimelineView::selectMoment(std::int64_t timeMs, MemberIndex member) {
    if (m_lanes.timeline() == nullptr) {
        return;
    }
    const RebalanceList& rebalances = m_lanes.timeline()->rebalances;
    const int at = rebalanceBefore(rebalances, timeMs);
    const std::uint32_t number = at < 0 ? 0 : rebalances[static_cast<std::size_t>(at)].number;
    reveal(timeMs, timeMs);
    select({std::nullopt, timeMs, -1, number});
    if (member != MemberIndex::None) {
        selectRow({LaneKind::Member, static_cast<std::uint32_t>(member)});
    }
}

void TimelineView::selectRebalance(std::uint32_t number) {
    const TimelineSelection selection{std::nullopt, -1, -1, number};
    if (m_lanes.timeline() != nullptr) {
        const auto& rebalances = m_lanes.timeline()->rebalances;
        const int at = rebalanceWithNumber(rebalances, number);
        if (at >= 0) {
            const LaneSpan& span = rebalances[static_cast<std::size_t>(at)].span;
            reveal(span.fromMs, std::min(span.toMs, nowMs()));
        }
    }
    scaleChanged();
    select(selection);
}

void TimelineView::goToRebalance(int step) {
    if (m_lanes.timeline() == nullptr || m_lanes.timeline()->rebalances.empty()) {
        return;
    }
    const auto& rebalances = m_lanes.timeline()->rebalances;
    const int last = static_cast<int>(rebalances.size()) - 1;
    const int current = rebalanceWithNumber(rebalances, m_selection.rebalance);
    // From nowhere: the one nearest to the middle of the view on that side.
    int next = current + step;
    if (current < 0 && scale().isFollowing()) {
        next = last;
    } else if (current < 0) {
        const auto after = std::ranges::lower_bound(rebalances, scale().msAt(scale().width() / 2.0), {},
                                                    [](const Rebalance& one) { return one.span.fromMs; });
        next = static_cast<int>(after - rebalances.begin()) - (step < 0 ? 1 : 0);
    }
    selectRebalance(rebalances[static_cast<std::size_t>(std::clamp(next, 0, last))].number);
}

std::optional<EventEvidence> TimelineView::evidence() const {
    return shown() != nullptr ? evidenceOf(m_selection, shown()->lanes) : std::nullopt;
}

const Rebalance* TimelineView::currentRebalance() const {
    if (shown() == nullptr || shown()->rebalances.empty()) {
        return nullptr;
    }
    const RebalanceList& all = shown()->rebalances;
    const int selected = rebalanceWithNumber(all, m_selection.rebalance);
    return selected >= 0 ? &all[static_cast<std::size_t>(selected)] : &all.back();
}

std::optional<std::int64_t> TimelineView::selectedMoment() const {
    if (m_selection.timeMs >= 0) {
        return m_selection.timeMs;
    }
    const Rebalance* selected = m_selection.rebalance > 0 ? currentRebalance() : nullptr;
    return selected != nullptr && selected->span.toMs != kStillGoing ? std::optional(selected->span.toMs)
                                                                     : std::nullopt;
}

QRect TimelineView::rowRect(LaneRow row) const {
    const auto number = rowNumberOf(row);
    return number ? frame().rowRect(m_layout, *number) : QRect();
}

void TimelineView::ensureVisible(int row) {
    QScrollBar& bar = *verticalScrollBar();
    const int top = m_layout.top(row) - m_layout.height(0);
    if (top < bar.value()) {
        bar.setValue(top);
    } else if (top + m_layout.height(row) > bar.value() + bar.pageStep()) {
        bar.setValue(top + m_layout.height(row) - bar.pageStep());
    }
}

void TimelineView::updateAccessibleText() {
    const TimelineSnapshot* timeline = m_lanes.timeline().get();
    if (timeline == nullptr || !m_words.toolTip) {
        speakStep(*this, {});
        return;
    }
    TimelineHit hit{.row = m_selection.row, .timeMs = m_selection.timeMs, .interval = m_selection.interval};
    if (!hit.row) {
        hit.rebalance = rebalanceWithNumber(timeline->rebalances, m_selection.rebalance);
    } else if (hit.row->kind == LaneKind::MembersHeading || hit.row->kind == LaneKind::PartitionsHeading) {
        const QString heading = hit.row->kind == LaneKind::MembersHeading ? tr("Members") : tr("Partitions");
        speakStep(*this, tr("%1: press Space to expand or collapse").arg(heading));
        return;
    } else if (!hit.row->isLane()) {
        hit.part = TimelineHit::Part::Names;
    } else if (m_selection.timeMs < 0) {
        hit.interval = lastIntervalOf(timeline->lanes, *hit.row);
    }
    speakStep(*this, m_words.toolTip(hit).replace(u'\n', QStringLiteral(". ")));
}

TimelineScene TimelineView::scene(const TimelineFrame& frame) {
    MemberIndex pointed = m_pointedMember;
    // A member in a fold has no row that could show that it is selected.
    if (const auto& row = m_selection.row;
        pointed == MemberIndex::None && folded() != nullptr && row && row->kind == LaneKind::Member) {
        pointed = MemberIndex{row->index};
    }
    return {.lanes = m_lanes,
            .unread = m_unread,
            .layout = m_layout,
            .scale = scale(),
            .frame = frame,
            .palette = Palette::of(palette()),
            .words = m_words,
            .smallFont = smallFont(),
            .zone = zone(),
            .selection = m_selection,
            .selectedRow = m_selection.row ? rowNumberOf(*m_selection.row).value_or(-1) : -1,
            .selectedEvent = {m_selectedEvent.fromMs, m_selectedEvent.toMs},
            .nowMs = nowMs(),
            .pointedMember = pointed,
            .hasFocus = hasFocus(),
            .statuses = m_statuses.get(),
            .folded = folded(),
            .mayFold = !m_folds.isEmpty(),
            .namePrefix = m_folds.prefix(),
            .events = m_events,
            .brokerEvents = m_brokerEvents};
}

void TimelineView::paintPicture(QPainter& painter) {
    const TimelineFrame now = frame();
    paintTimeline(painter, scene(now));
    if (shown() != nullptr) {
        paintMarkers(TimeAxis(painter, now, scale(), Palette::of(palette()), zone()));
    }
}

QSize TimelineView::sizeHint() const {
    return {900, m_fullHeight};
}

QString TimelineView::toolTipAt(QPoint point) {
    if (frame().brokers().contains(point)) {
        return brokerEventsAt(m_brokerEvents, scale(), point.x() - frame().gutter);
    }
    if (const InvestigationEvent* event = eventAt(point)) {
        return QString::fromStdString(eventMessage(*event, shown().get()));
    }
    const auto hit = hitAt(point);
    return hit && m_words.toolTip && m_lanes.timeline() != nullptr ? m_words.toolTip(*hit) : QString();
}

void TimelineView::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::RightButton) {
        TimeView::mousePressEvent(event);
    } else if (auto hit = hitAt(event->pos()); hit && m_lanes.timeline() != nullptr) {
        // The context menu is that of the selection.
        hit->row = hit->row && hit->row->isLane() ? hit->row : std::nullopt;
        m_selection = {std::nullopt, -1, -1, m_selection.rebalance};
        choose(*hit);
    }
}

bool TimelineView::viewportEvent(QEvent* event) {
    const auto* move = event->type() == QEvent::MouseMove ? dynamic_cast<QMouseEvent*>(event) : nullptr;
    if (move != nullptr || event->type() == QEvent::Leave) {
        const auto hit = move != nullptr && shown() != nullptr ? hitAt(move->pos()) : std::nullopt;
        const bool isMember = hit && hit->row && hit->row->kind == LaneKind::Member &&
                              (hit->interval >= 0 || hit->part == TimelineHit::Part::Names);
        const MemberIndex member = isMember ? MemberIndex{hit->row->index} : MemberIndex::None;
        if (std::exchange(m_pointedMember, member) != member) {
            viewport()->update();
        }
    }
    return TimeView::viewportEvent(event);
}

void TimelineView::clickAt(QPoint point) {
    if (shown() == nullptr) {
        return;
    }
    const TimelineFrame now = frame();
    const HeadingLink link = headingLinkAt(scene(now), rowRect({LaneKind::MembersHeading, 0}) & now.rows(), point);
    if (link == HeadingLink::Colours) {
        setColourByOwner(!m_isColouredByOwner);
    } else if (const InvestigationEvent* flag = eventAt(point)) {
        const InvestigationEvent event = *flag;  // a receiver may replace the events
        selectEvent(event.fromMs, event.toMs);
        Q_EMIT eventClicked(event);
    } else if (const auto hit = hitAt(point)) {
        choose(*hit);
    }
}

void TimelineView::choose(const TimelineHit& hit) {
    if (hit.row && !hit.row->isLane()) {
        toggle(*hit.row);
        return;
    }
    TimelineSelection selection = m_selection;
    selection.row = hit.row;
    selection.interval = hit.interval;
    if (hit.part != TimelineHit::Part::Names) {
        selection.timeMs = hit.timeMs;
        const RebalanceList& all = m_lanes.timeline()->rebalances;
        const int at = hit.rebalance >= 0 ? hit.rebalance : rebalanceBefore(all, hit.timeMs);
        selection.rebalance = at < 0 ? 0 : all[static_cast<std::size_t>(at)].number;
    }
    select(selection);
}

void TimelineView::toggle(LaneRow heading) {
    if (folded() != nullptr && m_folds.parentOf(heading)) {
        m_folds.toggle(heading);
        updateSizes();
    } else if (folded() != nullptr && heading.kind == LaneKind::PartitionsHeading) {
        m_folds.setTopicsOpen(m_layout.row(m_layout.rowCount() - 1).kind == LaneKind::Topic);
        updateSizes();
    } else if (heading.kind != LaneKind::PartitionsHeading && heading.kind != LaneKind::Partition) {
        m_layout.setMembersOpen(!m_layout.areMembersOpen());
        updateSizes();
    } else if (!m_layout.arePartitionsOpen() || m_layout.sizes().isBand) {
        setPartitionsOpen(true);
    } else {
        // Back to the band, where there was one.
        m_partitionsTouched = false;
        updateLayout();
        if (!m_layout.sizes().isBand) {
            setPartitionsOpen(false);
        }
    }
}

void TimelineView::moveRow(int rows) {
    const int current = m_selection.row ? rowNumberOf(*m_selection.row).value_or(-1) : -1;
    const LaneRow row = m_layout.row(std::max(0, current + rows));
    selectRow(row);
    if (m_selection.timeMs >= 0) {
        // The same moment on the other row.
        const auto hit = hitAt({xOf(m_selection.timeMs), rowRect(row).center().y()});
        TimelineSelection selection = m_selection;
        if (hit && hit->row && m_layout.numberOf(*hit->row) == m_layout.numberOf(row)) {
            selection.row = hit->row;
            selection.interval = hit->interval;
        }
        select(selection);
    }
}

bool TimelineView::runKey(const QKeyEvent& event) {
    struct KeyHandler {
        int key;
        std::function<void()> run;
    };
    const int page = std::max(1, verticalScrollBar()->pageStep() / verticalScrollBar()->singleStep() - 1);
    const bool shift = event.modifiers().testFlag(Qt::ShiftModifier);
    const std::array<KeyHandler, 12> handlers = {
        {{Qt::Key_Up, [&] { moveRow(-1); }},
         {Qt::Key_Down, [&] { moveRow(1); }},
         {Qt::Key_PageUp, [&] { moveRow(-page); }},
         {Qt::Key_PageDown, [&] { moveRow(page); }},
         {Qt::Key_N, [&] { goToRebalance(shift ? -1 : 1); }},
         {Qt::Key_P, [&] { goToRebalance(-1); }},
         {Qt::Key_C, [&] { setColourByOwner(folded() != nullptr); }},
         {Qt::Key_Return, [&] { Q_EMIT evidenceWanted(); }},
         {Qt::Key_Enter, [&] { Q_EMIT evidenceWanted(); }},
         {Qt::Key_Space,
          [&] {
              toggle(m_selection.row.value_or(LaneRow{LaneKind::PartitionsHeading, 0}));
          }},
         {Qt::Key_Escape, [&] { selectRebalance(0); }}}};
    const auto found = std::ranges::find(handlers, event.key(), &KeyHandler::key);
    if (m_lanes.timeline() == nullptr) {
        return false;
    }
    if (found == handlers.end() || (event.key() == Qt::Key_Escape && selectedPeriod())) {
        return TimeView::runKey(event);
    }
    found->run();
    return true;
}

}  // namespace brokerscope
