// Mouse and keyboard of TimelineView.
#include "ui/pages/groups/timeline/timeline_view.h"

#include "ui/pages/groups/timeline/broker_lane.h"
#include "ui/pages/groups/timeline/rebalance_flags.h"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QScrollBar>

#include <algorithm>
#include <array>
#include <functional>

namespace brokerscope {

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
