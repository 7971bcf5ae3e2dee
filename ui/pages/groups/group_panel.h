#pragma once

#include <QWidget>

class QLabel;
class QSplitter;

namespace brokerscope {

class EmptyPage;
class GroupTables;
class GroupsSourceBar;
class LineChart;
class MessageBar;
class SchemaRegistry;
class TimelineBar;
class TimelineView;
struct TimelineSnapshot;

// The widgets of one group: its bar, timeline, lag and messages, and the tabs below. The tabs get the room that the
// timeline does not need, until the user drags the handle between them. They never move while the pointer is on them.
// GUI thread.
class GroupPanel : public QWidget {
    Q_OBJECT

public:
    // The registry must outlive it.
    GroupPanel(const SchemaRegistry& registry, const GroupsSourceBar& source, QWidget* parent);

    TimelineBar& bar() const { return *m_bar; }
    MessageBar& problemBar() const { return *m_problemBar; }
    // What groupSituation() says of it. Null: nothing.
    void showSituation(const TimelineSnapshot* timeline);
    QLabel& situation() const { return *m_situation; }
    TimelineView& view() const { return *m_view; }
    EmptyPage& noData() const { return *m_noData; }  // in place of the timeline
    LineChart& lag() const { return *m_lag; }        // hidden where no lag is known
    QLabel& sources() const { return *m_sources; }
    GroupTables& tables() const { return *m_tables; }

    // For another group. Afterwards the timeline only grows, so that the tabs do not jump.
    void fitTimeline();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void connectParts();
    void growTimeline();

    QSplitter* m_rows;
    QWidget* m_above;
    TimelineBar* m_bar;
    MessageBar* m_problemBar;
    QLabel* m_situation;
    TimelineView* m_view;
    EmptyPage* m_noData;
    LineChart* m_lag;
    QLabel* m_sources;
    GroupTables* m_tables;
    int m_wantedHeight = 0;  // of what is above the tabs
    bool m_isDragged = false;
};

}  // namespace brokerscope
