#pragma once

#include "ui/pages/groups/overview/event_model.h"

#include <QWidget>

class QLabel;
class QTableView;
class QTimer;

namespace brokerscope {

class EventDelegate;
class PointerWatch;

// The latest events of a period with their figures, newest first. A line below them says what is left out. A row opens
// with its arrow, a double click or the Right key. Updates keep the selection, the open rows and the scroll position,
// and one that would move rows waits while the pointer is on them. GUI thread.
class EventTable : public QWidget {
    Q_OBJECT

public:
    static constexpr std::size_t kMaxEvents = 200;
    enum class Scope : std::uint8_t { OneGroup, AllGroups };  // with AllGroups, a column names the group

    EventTable(Scope scope, QWidget* parent);

    void clear();
    void setContent(EventModel::Content content);
    void setPeriod(std::int64_t fromMs, std::int64_t toMs);  // one group's selected event stays listed outside it

    // These three emit nothing.
    void selectEvent(const InvestigationEvent& event);
    void selectRebalance(std::uint32_t number);  // opens its event
    void clearSelection();
    const EventRow* selectedRow() const;  // null: none. Valid until the next change.

    const std::vector<InvestigationEvent>& allEvents() const { return m_all.events; }
    const std::vector<InvestigationEvent>& events() const { return m_model->events(); }  // those that are listed
    ConcludedEvents eventsWithMessages() const;  // the listed ones; see eventMessage()
    QString text() const;                        // the same, a line each with its date and group
    QLabel& omission() const { return *m_omission; }
    QTableView& table() const { return *m_table; }

Q_SIGNALS:
    // With a click or Enter; for one group also with the arrow keys. See selectedRow().
    void rowChosen();
    void selectionDropped();    // with Escape
    void rebalanceActivated();  // with a double click or Enter

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    enum class Update : std::uint8_t { Now, UnlessPointedAt };

    void connectTable();
    void listEvents(Update update, const std::optional<EventRowKey>& selected);
    std::optional<EventRowKey> selectedKey() const;
    void select(const EventRowKey& key);
    void spanMoves();
    bool toggleAt(QPoint point);
    bool runKey(int key);

    Scope m_scope;
    EventModel* m_model;
    QTableView* m_table;
    EventDelegate* m_delegate;
    PointerWatch* m_pointer;
    QTimer* m_retry;
    QLabel* m_omission;
    EventModel::Content m_all;
    std::int64_t m_fromMs = INT64_MIN;
    std::int64_t m_toMs = INT64_MAX;
    bool m_isOnArrow = false;  // the mouse button was pressed there
};

}  // namespace brokerscope
