#pragma once

#include "core/text/detail/event_sentences.h"

#include <QWidget>

class QTableView;

namespace brokerscope {

// The latest events with their times, newest first. GUI thread.
class EventTable : public QWidget {
    Q_OBJECT

public:
    static constexpr std::size_t kMaxEvents = 200;
    enum class Scope : std::uint8_t { OneGroup, AllGroups };  // with AllGroups, each sentence names its group

    EventTable(Scope scope, QWidget* parent);

    void setEvents(std::vector<EventSentence> events);  // the selection stays on its event
    const std::vector<EventSentence>& events() const;
    QTableView& table() const { return *m_table; }

Q_SIGNALS:
    // With a click or Enter; for one group also with the arrow keys.
    void eventChosen(const brokerscope::EventSentence& event);

private:
    class Model;

    Model* m_model;
    QTableView* m_table;
};

// The moment at which a timeline shows the event's cause and harm; -1: the present.
std::int64_t momentOfEvent(const EventSentence& event);

}  // namespace brokerscope
