#include "ui/pages/groups/group_events.h"

#include "core/groups/lag/group_activity.h"
#include "core/groups/timeline/member_names.h"
#include "core/text/groups/cost_text.h"
#include "core/text/groups/event_summary.h"
#include "ui/pages/groups/details/group_details.h"
#include "ui/pages/groups/details/group_tables.h"
#include "ui/pages/groups/group_panel.h"
#include "ui/pages/groups/overview/event_table.h"
#include "ui/pages/groups/timeline/timeline_view.h"
#include "ui/widgets/message_bar.h"

#include <QScopedValueRollback>

namespace brokerscope {

GroupEvents::GroupEvents(GroupPanel& panel, QObject* parent)
    : QObject(parent), m_panel(panel), m_view(panel.view()), m_table(panel.tables().details().events()) {
    connect(&m_table, &EventTable::rowChosen, this, &GroupEvents::showSelectedRow);
    connect(&m_table, &EventTable::selectionDropped, this, [this] {
        m_view.selectRebalance(0);
        Q_EMIT selectionChanged();
    });
    connect(&m_view, &TimelineView::selectionChanged, this, &GroupEvents::followTimeline);
    connect(&m_view, &TimelineView::selectedPeriodChanged, this, &GroupEvents::followRange);
    connect(&m_view, &TimelineView::eventClicked, this, [this](const InvestigationEvent& event) {
        select(event);
        if (m_panel.tables().table() != GroupTables::Table::Evidence) {
            m_panel.tables().setTable(GroupTables::Table::Details);
        }
    });
}

void GroupEvents::clear() {
    m_table.clear();
    m_timeline.reset();
    m_lags = {};
    m_unread.reset();
    shadeSelectedEvent();
}

void GroupEvents::refresh(const SharedTimeline& timeline, LagHistory lags, const InvestigationEvents& all) {
    const bool isNew = timeline != m_timeline || lags.size() != m_lags.size() ||
                       (!lags.empty() && lags.back().timeMs != m_lags.back().timeMs);
    m_timeline = timeline;
    m_lags = std::move(lags);
    if (isNew) {
        m_unread.reset();
        m_view.setLag(latestLag());
    }
    ConcludedEvents events = eventsOf(timeline->group, all);
    if (events != m_table.allEvents()) {
        m_view.setEvents(events);
    }
    m_table.setContent({.events = std::move(events), .timelines = {timeline}});
    shadeSelectedEvent();
}

void GroupEvents::showWithoutTimeline(const std::string& group, const InvestigationEvents& all) {
    m_table.setContent({.events = eventsOf(group, all)});
}

ConcludedEvents GroupEvents::eventsOf(const std::string& group, const InvestigationEvents& all) const {
    ConcludedEvents events = all.concerning(group);
    // The window's own message says that already.
    std::erase_if(events, [this](const InvestigationEvent& event) {
        return event.findings.size() == 1 && event.findings.front()->code == "NOT_OBSERVED" &&
               MessageBar::isReportedOutage(m_table, QString::fromStdString(event.message));
    });
    if (m_withStored) {
        return m_withStored(group, std::move(events));
    }
    return events;
}

std::optional<InvestigationEvent> GroupEvents::presentEvent() const {
    const auto rank = [](const InvestigationEvent& event) {
        const bool lasts = event.toMs == kStillGoing && event.needsAttention;
        // The one note that explains why records wait now.
        const bool isRestoring = event.toMs == kStillGoing && !event.needsAttention && !event.findings.empty() &&
                                 event.findings.front()->code == "TASK_RESTORING";
        return std::tuple(lasts, lasts && !event.group.empty(), lasts ? event.severity : Severity::Note, isRestoring,
                          !event.isStored, !event.isTransient, event.fromMs);
    };
    const ConcludedEvents& events = m_table.allEvents();
    if (events.empty()) {
        return std::nullopt;
    }
    return *std::ranges::max_element(events, {}, rank);
}

void GroupEvents::select(const InvestigationEvent& event) {
    m_table.selectEvent(event);
    showSelectedRow();
}

void GroupEvents::selectStartingAt(std::int64_t fromMs) {
    const std::vector<InvestigationEvent>& events = m_table.allEvents();
    if (const auto event = std::ranges::find(events, fromMs, &InvestigationEvent::fromMs); event != events.end()) {
        select(*event);
    }
}

std::optional<InvestigationEvent> GroupEvents::selectedEvent() const {
    const EventRow* row = m_table.selectedRow();
    return row != nullptr && row->depth() == 0 ? std::optional(*row->event) : std::nullopt;
}

std::optional<InvestigationEvent> GroupEvents::describedEvent() const {
    const std::int64_t timeMs = m_view.selection().timeMs;
    if (m_table.selectedRow() != nullptr || timeMs < 0) {
        return selectedEvent();
    }
    const auto isAtMoment = [timeMs](const SharedFinding& finding) { return finding->timeMs == timeMs; };
    for (const InvestigationEvent& event : m_table.allEvents()) {
        if (event.fromMs <= timeMs && std::ranges::any_of(event.findings, isAtMoment)) {
            return event;
        }
    }
    return std::nullopt;
}

void GroupEvents::shadeSelectedEvent() {
    InvestigationEvent event = selectedEvent().value_or(InvestigationEvent());
    if (const auto present = presentEvent();
        m_table.selectedRow() == nullptr && present && present->toMs == kStillGoing && present->needsAttention) {
        event = *present;
    }
    m_view.selectEvent(event.fromMs, event.toMs);
}

void GroupEvents::showSelectedRow() {
    const EventRow* row = m_table.selectedRow();
    if (row == nullptr) {
        return;
    }
    // Copies, since each selection in the timeline refreshes the table.
    const InvestigationEvent event = *row->event;
    const std::uint32_t rebalance = row->key.rebalance;
    const PartitionIndex partition = row->move != nullptr ? row->move->partition : PartitionIndex::None;
    const QScopedValueRollback selecting(m_isSelecting, true);
    if (const std::int64_t timeMs = momentOfEvent(event); rebalance == 0 && timeMs >= 0 && !event.isStored) {
        m_view.selectMoment(timeMs, findMember(m_timeline->lanes, event.memberId));
    } else {
        m_view.selectRebalance(rebalance);
    }
    if (partition != PartitionIndex::None) {
        Q_EMIT m_panel.tables().partitionChosen(static_cast<std::uint32_t>(partition));
    }
    shadeSelectedEvent();
    Q_EMIT selectionChanged();
}

void GroupEvents::followTimeline() {
    if (m_isSelecting) {
        return;
    }
    const TimelineSelection& selection = m_view.selection();
    if (selection.rebalance > 0 && selection.timeMs < 0 && !selection.row) {
        m_table.selectRebalance(selection.rebalance);
    } else {
        m_table.clearSelection();
    }
    shadeSelectedEvent();
}

// A new range takes the place of any other selection.
void GroupEvents::followRange() {
    if (const auto& period = m_view.selectedPeriod(); period && period->fromMs < period->toMs) {
        m_table.clearSelection();
        m_view.selectRebalance(0);
    }
    Q_EMIT selectionChanged();
}

std::optional<InvestigationEvent> GroupEvents::selectedRange() {
    const std::optional<TimePeriod>& period = m_view.selectedPeriod();
    if (!period || period->fromMs >= period->toMs || m_timeline == nullptr) {
        return std::nullopt;
    }
    if (m_unread == nullptr) {
        m_unread = unreadWithLag(*m_timeline, latestLag());
    }
    InvestigationEvent figures{.fromMs = period->fromMs, .toMs = period->toMs, .message = {}};
    const std::int64_t endMs = std::max({m_timeline->lastMs, latestLag().timeMs, period->fromMs});
    figures.cost = m_unread->costWithin(period->fromMs, std::min(period->toMs, endMs));
    figures.caption = pauseHeadline(*m_timeline, figures.cost, m_unread->peakWithin(period->fromMs, period->toMs));
    figures.peakLag = peakLag(m_lags, period->fromMs, period->toMs);
    figures.rebalances =
        static_cast<std::size_t>(std::ranges::count_if(m_timeline->rebalances, [&period](const Rebalance& one) {
            return one.span.fromMs <= period->toMs && one.span.toMs >= period->fromMs;
        }));
    return figures;
}

QString GroupEvents::summary() const {
    const EventRow* row = m_table.selectedRow();
    return summaryOf(row != nullptr ? row->event : nullptr);
}

QString GroupEvents::summaryOfDetails() const {
    const std::optional<InvestigationEvent> shown = describedEvent().or_else([this] { return presentEvent(); });
    const std::optional<TimePeriod>& range = m_view.selectedPeriod();
    if (!shown || m_table.selectedRow() != nullptr || (range && range->fromMs < range->toMs)) {
        return summary();
    }
    return summaryOf(&*shown);
}

QString GroupEvents::summaryOf(const InvestigationEvent* event) const {
    const EventTextOptions options = textOptionsIn(QTimeZone::systemTimeZone());
    if (event != nullptr && event->isStored) {
        EventSummary stored = eventSummary("Group " + event->group, {event, 1}, false, options);
        stored.notes.push_back(dateTimeText(event->fromMs, options) + '.');
        return QString::fromStdString(summaryMarkdown(stored));
    }
    if (m_timeline == nullptr) {
        return {};
    }
    std::vector<InvestigationEvent> events = m_table.allEvents();
    std::erase_if(events, [this](const InvestigationEvent& one) {
        return one.isStored && one.toMs < m_timeline->firstMs;  // the summary has no dates for those
    });
    LaneSpan period;
    period.fromMs = m_view.period().fromMs;
    period.toMs = m_view.period().toMs;
    if (event != nullptr) {
        events = {*event};
        period.fromMs = event->fromMs;
        period.toMs = event->toMs;
    }
    return QString::fromStdString(
        summaryMarkdown(groupEventSummary(*m_timeline, latestLag(), events, period, options)));
}

}  // namespace brokerscope
