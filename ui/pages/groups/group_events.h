#pragma once

#include "core/investigation/events/investigation_event.h"

#include <QObject>

#include <functional>

namespace brokerscope {

class EventTable;
class GroupPanel;
class TimelineView;
class UnreadPartitions;

// Gives the events of one group to its table and its timeline, and keeps their selections in step. GUI thread.
class GroupEvents : public QObject {
    Q_OBJECT

public:
    GroupEvents(GroupPanel& panel, QObject* parent);

    // Adds the stored events of a group to its live ones; empty: none are stored.
    using StoredEventSource =
        std::function<std::vector<InvestigationEvent>(const std::string&, std::vector<InvestigationEvent>)>;
    void setStoredEvents(StoredEventSource source) { m_withStored = std::move(source); }

    void clear();  // for another group
    // `timeline` is not null. The last of `lags` is its latest reading, or a gap.
    void refresh(const SharedTimeline& timeline, LagHistory lags, const InvestigationEvents& all);
    void showWithoutTimeline(const std::string& group, const InvestigationEvents& all);
    void select(const InvestigationEvent& event);
    void selectStartingAt(std::int64_t fromMs);  // nothing happens if no event starts then

    std::optional<InvestigationEvent> selectedEvent() const;  // nothing while one of its rebalances is selected
    // That one, or else the one with a finding at the selected moment.
    std::optional<InvestigationEvent> describedEvent() const;
    // What the details show while nothing is selected: the worst problem that lasts, or else the newest event.
    std::optional<InvestigationEvent> presentEvent() const;
    // The figures of the period that is selected on the ruler; see rangeDetails().
    std::optional<InvestigationEvent> selectedRange();
    // Markdown, of the selected event or range, or else of the period in view. Empty: there is no timeline.
    QString summary() const;
    QString summaryOfDetails() const;  // the same, but of the event that the details show without a selection

Q_SIGNALS:
    void selectionChanged();

private:
    ConcludedEvents eventsOf(const std::string& group, const InvestigationEvents& all) const;
    QString summaryOf(const InvestigationEvent* event) const;  // null: of the period in view
    void showSelectedRow();
    void followTimeline();
    void followRange();
    void shadeSelectedEvent();
    GroupLag latestLag() const { return m_lags.empty() ? GroupLag() : m_lags.back(); }

    GroupPanel& m_panel;
    TimelineView& m_view;
    EventTable& m_table;
    StoredEventSource m_withStored;
    SharedTimeline m_timeline;
    LagHistory m_lags;
    std::shared_ptr<const UnreadPartitions> m_unread;  // of those two; null until a range needs it
    bool m_isSelecting = false;                        // in the timeline, for the table
};

}  // namespace brokerscope
