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

#include <QScopedValueRollback>

namespace brokerscope {

GroupEvents::GroupEvents(GroupPanel& panel, QObject* parent)
    : QObject(parent)
    , m_panel(panel)
    , m_view(panel.view())
    , m_table(panel.tables().details().events())
    , m_cache({.max = EventTable::kMaxEvents}) {
    connect(&m_table, &EventTable::rowChosen, this, &GroupEvents::showSelectedRow);
    connect(&m_table, &EventTable::selectionDropped, this, [this] {
        m_view.selectRebalance(0);
        Q_EMIT selectionChanged();
    });
    connect(&m_view, &TimelineView::selectionChanged, this, &GroupEvents::followTimeline);
    connect(&m_view, &TimelineView::selectedPeriodChanged, this, &GroupEvents::followRange);
    connect(&m_view, &TimelineView::eventClicked, this, [this](const EventSentence& event) {
        select(event);
        if (m_panel.tables().table() != GroupTables::Table::Evidence) {
            m_panel.tables().setTable(GroupTables::Table::Details);
        }
    });
}

void GroupEvents::clear() {
    m_cache.clear();
    m_table.clear();
    m_timeline.reset();
    m_lags = {};
    m_unread.reset();
    shadeSelectedEvent();
}

void GroupEvents::refresh(const SharedTimeline& timeline, LagHistory lags, bool isLive) {
    const bool isNew = timeline != m_timeline || lags.size() != m_lags.size() ||
                       (!lags.empty() && lags.back().timeMs != m_lags.back().timeMs);
    m_timeline = timeline;
    m_lags = std::move(lags);
    if (isNew) {
        m_unread.reset();
        m_view.setLag(latestLag());
    }
    std::vector<EventSentence> events = m_cache.eventsOf(timeline, m_lags, isLive, m_view.period().toMs);
    if (m_withStored) {
        events = m_withStored(timeline->group, std::move(events));
    }
    if (events != m_table.allEvents()) {
        m_view.setEvents(events);
    }
    m_table.setContent({.events = std::move(events), .timelines = {timeline}});
    shadeSelectedEvent();
}

void GroupEvents::showStored(const std::string& group) {
    if (m_withStored) {
        m_table.setContent({.events = m_withStored(group, {})});
    }
}

void GroupEvents::select(const EventSentence& event) {
    m_table.selectEvent(event);
    showSelectedRow();
}

void GroupEvents::selectStartingAt(std::int64_t fromMs) {
    const std::vector<EventSentence>& events = m_table.allEvents();
    if (const auto event = std::ranges::find(events, fromMs, &EventSentence::fromMs); event != events.end()) {
        select(*event);
    }
}

std::optional<EventSentence> GroupEvents::selectedEvent() const {
    const EventRow* row = m_table.selectedRow();
    return row != nullptr && row->depth() == 0 ? std::optional(*row->event) : std::nullopt;
}

void GroupEvents::shadeSelectedEvent() {
    const EventSentence event = selectedEvent().value_or(EventSentence());
    m_view.selectEvent(event.fromMs, event.toMs);
}

void GroupEvents::showSelectedRow() {
    const EventRow* row = m_table.selectedRow();
    if (row == nullptr) {
        return;
    }
    // Copies, since each selection in the timeline refreshes the table.
    const EventSentence event = *row->event;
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

std::optional<EventSentence> GroupEvents::selectedRange() {
    const std::optional<TimePeriod>& period = m_view.selectedPeriod();
    if (!period || period->fromMs >= period->toMs || m_timeline == nullptr) {
        return std::nullopt;
    }
    if (m_unread == nullptr) {
        m_unread = unreadWithLag(*m_timeline, latestLag());
    }
    EventSentence figures{.fromMs = period->fromMs, .toMs = period->toMs, .message = {}};
    const std::int64_t endMs = std::max({m_timeline->lastMs, latestLag().timeMs, period->fromMs});
    figures.cost = m_unread->costWithin(period->fromMs, std::min(period->toMs, endMs));
    figures.headline = pauseHeadline(*m_timeline, figures.cost, m_unread->peakWithin(period->fromMs, period->toMs));
    figures.peakLag = peakLag(m_lags, period->fromMs, period->toMs);
    figures.rebalances =
        static_cast<std::size_t>(std::ranges::count_if(m_timeline->rebalances, [&period](const Rebalance& one) {
            return one.span.fromMs <= period->toMs && one.span.toMs >= period->fromMs;
        }));
    return figures;
}

QString GroupEvents::summary() const {
    const EventTextOptions options = textOptionsIn(QTimeZone::systemTimeZone());
    if (const EventRow* row = m_table.selectedRow(); row != nullptr && row->event->isStored) {
        EventSummary stored = eventSummary("Group " + row->event->group, {row->event, 1}, false, options);
        stored.notes.push_back(dateTimeText(row->event->fromMs, options) + '.');
        return QString::fromStdString(summaryMarkdown(stored));
    }
    if (m_timeline == nullptr) {
        return {};
    }
    std::vector<EventSentence> events = m_table.allEvents();
    std::erase_if(events, [this](const EventSentence& event) {
        return event.isStored && event.toMs < m_timeline->firstMs;  // the summary has no dates for those
    });
    LaneSpan period;
    period.fromMs = m_view.period().fromMs;
    period.toMs = m_view.period().toMs;
    if (const EventRow* row = m_table.selectedRow()) {
        events = {*row->event};
        period.fromMs = row->event->fromMs;
        period.toMs = row->event->toMs;
    }
    return QString::fromStdString(
        summaryMarkdown(groupEventSummary(*m_timeline, latestLag(), events, period, options)));
}

}  // namespace brokerscope
