#include "ui/pages/groups/timeline/timeline_view.h"

#include "ui/pages/groups/timeline/broker_lane.h"
#include "ui/pages/groups/timeline/lane_names.h"
#include "ui/pages/groups/timeline/rebalance_flags.h"
#include "ui/pages/groups/timeline/time_axis.h"
#include "ui/pages/groups/timeline/time_ticks.h"
#include "ui/style/fonts.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/behaviour/accessible_steps.h"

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

int lastIntervalOf(const GroupLanes& lanes, LaneRow row) {
    std::size_t count = lanes.states.size();
    if (row.kind == LaneKind::Member) {
        count = lanes.members[row.index].intervals.size();
    } else if (row.kind == LaneKind::Partition) {
        count = lanes.partitions[row.index].intervals.size();
    }
    return static_cast<int>(count) - 1;
}

}  // namespace

TimelineView::TimelineView(QWidget* parent) : TimeView(parent) {
    enableSpokenSteps(*this);
    setAccessibleName(tr("Timeline"));
    updateSizes();
}

void TimelineView::setTimeline(const SharedTimeline& timeline, bool isLive, Statuses statuses) {
    m_statuses = std::move(statuses);
    m_lanes.setTimeline(timeline);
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
        followSelectedPartition(*before);
    }
    const std::int64_t last = m_lanes.timeline() != nullptr ? m_lanes.timeline()->lastMs : 0;
    const std::int64_t now = std::max(endMs, last);
    // Less than a pixel is not seen, but the Now column counts seconds.
    if (!changed && static_cast<double>(now - nowMs()) < std::clamp(scale().msPerPixel(), 1.0, 1000.0)) {
        return;
    }
    advanceTo(now);
    changed ? updateLayout() : layOutRows();
}

void TimelineView::setWords(TimelineWords words) {
    m_words = std::move(words);
    viewport()->update();
}

void TimelineView::setEvents(std::vector<EventSentence> events) {
    m_events = std::move(events);
    viewport()->update();
}

void TimelineView::setLag(const GroupLag& lag) {
    m_lag = lag;
    viewport()->update();
}

void TimelineView::selectEvent(std::int64_t fromMs, std::int64_t toMs) {
    m_selectedEvent = {.fromMs = fromMs, .toMs = toMs};
    viewport()->update();
}

void TimelineView::setBrokerEvents(std::vector<EventSentence> events) {
    m_brokerEvents = std::move(events);
    updateSizes();
}

// A partition that only has offsets comes after the timeline's own, so its position can change.
void TimelineView::followSelectedPartition(const TimelineSnapshot& before) {
    if (!m_selection.row || m_selection.row->kind != LaneKind::Partition) {
        return;
    }
    const PartitionLane& selected = before.lanes.partitions[m_selection.row->index];
    const auto& lanes = shown()->lanes.partitions;
    if (!selected.intervals.empty() && m_selection.row->index < lanes.size()) {
        if (const LaneRow row = m_lanes.shownRow(*m_selection.row); row != m_selection.row) {
            m_selection.row = row;
            m_selection.interval = -1;
        }
        return;
    }
    const auto found = std::ranges::find_if(lanes, [&selected](const PartitionLane& lane) {
        return lane.partition == selected.partition && lane.topic == selected.topic;
    });
    if (found == lanes.end()) {
        m_selection.row.reset();
    } else {
        m_selection.row->index = static_cast<std::uint32_t>(found - lanes.begin());
    }
}

void TimelineView::updateLayout() {
    if (!m_partitionsTouched) {
        m_layout.setPartitionsOpen(true);
    }
    m_layout.setPartitions(m_lanes.partitionOrder());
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
    if (m_hasRowPerMember) {
        m_layout.setMembers(areMany ? m_lanes.memberOrder(scale().fromMs(), scale().toMs()) : m_lanes.memberOrder());
    } else {
        m_layout.setMemberRows(m_lanes.memberRows(scale().fromMs(), scale().toMs()));
    }
    updateSizes();
}

void TimelineView::setRowPerMember(bool isOn) {
    m_hasRowPerMember = isOn;
    layOutRows();
}

void TimelineView::setLegendVisible(bool isVisible) {
    m_hasLegend = isVisible;
    updateSizes();
}

void TimelineView::updateSizes() {
    const int height = frame().rows().height() - Metrics::Spacing / 2;
    LaneCounts counts{.maySqueezeMembers = !m_hasRowPerMember,
                      .mayBeBand = !m_partitionsTouched || !m_layout.arePartitionsOpen()};
    counts.members = m_layout.areMembersOpen() ? static_cast<int>(m_layout.members().size()) : 0;
    if (shown() != nullptr && m_layout.arePartitionsOpen()) {
        counts.partitions = static_cast<int>(m_layout.partitions().size());
        counts.problems = m_statuses != nullptr ? static_cast<int>(m_statuses->problems().size()) : 0;
    }
    const LaneSizes full =
        fittingLaneSizes(std::numeric_limits<int>::max(), counts, QFontMetrics(smallFont()).height());
    const double rowsHeight =
        full.state + (2 * full.heading) + (counts.members * full.member) + (counts.partitions * full.partition);
    const int fixedHeight =
        frame().rowsTop() + (m_hasLegend ? frame().line : 0) + (2 * frameWidth()) + Metrics::Spacing;
    const int fullHeight = fixedHeight + static_cast<int>(std::min<double>(rowsHeight, QWIDGETSIZE_MAX / 2.0));
    if (std::exchange(m_fullHeight, fullHeight) != fullHeight) {
        updateGeometry();
    }
    const int ownRows = m_layout.sizes().ownRows;
    m_layout.setSizes(fittingLaneSizes(height, counts, QFontMetrics(smallFont()).height()));
    if (m_layout.sizes().ownRows != ownRows) {
        orderPartitionRows();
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
    return frame;
}

std::optional<TimelineHit> TimelineView::hitAt(QPoint point) {
    return hitTest(point, frame(), m_layout, scale(), m_lanes);
}

void TimelineView::setPartitionsOpen(bool open) {
    m_partitionsTouched = true;
    m_layout.setPartitionsOpen(open);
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
    if (const auto number = m_layout.numberOf(*selection.row)) {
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
    if (m_lanes.timeline() == nullptr || !m_selection.row || m_selection.interval < 0) {
        return std::nullopt;
    }
    const GroupLanes& lanes = m_lanes.timeline()->lanes;
    const auto at = static_cast<std::size_t>(m_selection.interval);
    const auto of = [at](const auto& intervals) {
        return at < intervals.size() ? std::optional(intervals[at].evidence) : std::nullopt;
    };
    switch (m_selection.row->kind) {
        case LaneKind::State:
            return of(lanes.states);
        case LaneKind::Member:
            return of(lanes.members[m_selection.row->index].intervals);
        case LaneKind::Partition:
            return of(lanes.partitions[m_selection.row->index].intervals);
        default:
            return std::nullopt;
    }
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
    const auto number = m_layout.numberOf(row);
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
    } else if (m_selection.timeMs < 0) {
        hit.interval = lastIntervalOf(timeline->lanes, *hit.row);
    }
    speakStep(*this, m_words.toolTip(hit).replace(u'\n', QStringLiteral(". ")));
}

TimelineScene TimelineView::scene(const TimelineFrame& frame) {
    // Without a selected rebalance, the page describes the latest.
    TimelineSelection highlighted = m_selection;
    if (highlighted.rebalance == 0 && shown() != nullptr && !shown()->rebalances.empty()) {
        highlighted.rebalance = shown()->rebalances.back().number;
    }
    return {.lanes = m_lanes,
            .layout = m_layout,
            .scale = scale(),
            .frame = frame,
            .palette = Palette::of(palette()),
            .words = m_words,
            .smallFont = smallFont(),
            .zone = zone(),
            .selection = highlighted,
            .nowMs = nowMs(),
            .pointedMember = m_pointedMember,
            .hasFocus = hasFocus(),
            .hasRowPerMember = m_hasRowPerMember,
            .statuses = m_statuses.get(),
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
    const auto hit = hitAt(point);
    return hit && m_words.toolTip && m_lanes.timeline() != nullptr ? m_words.toolTip(*hit) : QString();
}

void TimelineView::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::RightButton) {
        TimeView::mousePressEvent(event);
    } else if (auto hit = hitAt(event->pos()); hit && m_lanes.timeline() != nullptr) {
        // The context menu is that of the selection.
        const bool isLane =
            hit->row && hit->row->kind != LaneKind::MembersHeading && hit->row->kind != LaneKind::PartitionsHeading;
        hit->row = isLane ? hit->row : std::nullopt;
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
    if ((rowRect({LaneKind::MembersHeading, 0}) & frame().nowColumn()).contains(point)) {
        setRowPerMember(!m_hasRowPerMember);
    } else if (const auto hit = hitAt(point); hit && m_lanes.timeline() != nullptr && !chooseFlag(point)) {
        choose(*hit);
    }
}

bool TimelineView::chooseFlag(QPoint point) {
    const TimelineFrame now = frame();
    const std::vector<RebalanceFlag> flags = layoutFlags(scene(now));
    const auto flag = std::ranges::find_if(flags, [point](const auto& one) { return one.rect.contains(point); });
    if (flag == flags.end()) {
        return false;
    }
    const Rebalance& first = m_lanes.timeline()->rebalances[flag->first];
    if (flag->last > flag->first) {
        const std::int64_t lastMs = m_lanes.timeline()->rebalances[flag->last].span.fromMs;
        const std::int64_t room = (lastMs - first.span.fromMs) / 2;
        showRange(first.span.fromMs - room, lastMs + 2 * room);
    }
    selectRebalance(first.number);
    return true;
}

void TimelineView::choose(const TimelineHit& hit) {
    if (hit.row && (hit.row->kind == LaneKind::MembersHeading || hit.row->kind == LaneKind::PartitionsHeading)) {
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
    if (heading.kind != LaneKind::PartitionsHeading && heading.kind != LaneKind::Partition) {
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
    const int current = m_selection.row ? m_layout.numberOf(*m_selection.row).value_or(-1) : -1;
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
    const std::array<KeyHandler, 11> handlers = {
        {{Qt::Key_Up, [&] { moveRow(-1); }},
         {Qt::Key_Down, [&] { moveRow(1); }},
         {Qt::Key_PageUp, [&] { moveRow(-page); }},
         {Qt::Key_PageDown, [&] { moveRow(page); }},
         {Qt::Key_N, [&] { goToRebalance(shift ? -1 : 1); }},
         {Qt::Key_P, [&] { goToRebalance(-1); }},
         {Qt::Key_R, [&] { setRowPerMember(!m_hasRowPerMember); }},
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
