#pragma once

#include "core/text/groups/event_sentences.h"

#include <QWidget>

class QLabel;
class QTableView;

namespace brokerscope {

// The latest events of a period with their times, newest first. A line below them says what is left out. GUI thread.
class EventTable : public QWidget {
    Q_OBJECT

public:
    static constexpr std::size_t kMaxEvents = 200;
    enum class Scope : std::uint8_t { OneGroup, AllGroups };  // with AllGroups, each sentence names its group

    EventTable(Scope scope, QWidget* parent);

    void setEvents(std::vector<EventSentence> events);  // the selection stays on its event
    void setPeriod(std::int64_t fromMs, std::int64_t toMs);
    const std::vector<EventSentence>& events() const;  // those that are listed
    QString text() const;                              // the same, a line each with its date and group
    QLabel& omission() const { return *m_omission; }
    QTableView& table() const { return *m_table; }

Q_SIGNALS:
    // With a click or Enter; for one group also with the arrow keys.
    void eventChosen(const brokerscope::EventSentence& event);

private:
    class Model;

    void listEvents();

    Model* m_model;
    QTableView* m_table;
    QLabel* m_omission;
    std::vector<EventSentence> m_all;
    std::int64_t m_fromMs = INT64_MIN;
    std::int64_t m_toMs = INT64_MAX;
};

// The moment at which a timeline shows the event's cause and harm; -1: the present.
std::int64_t momentOfEvent(const EventSentence& event);

}  // namespace brokerscope
