#pragma once

#include <QWidget>

#include <set>

namespace brokerscope {

class EventTable;
class GroupsSourceBar;
class InvestigationFeed;
class OverviewView;
class TimelineBar;
struct GroupHealth;

// What the first entry of the list of groups shows: all of them on one time axis, and their events. It reads nothing of
// its own. GUI thread.
class AllGroupsPanel : public QWidget {
    Q_OBJECT

public:
    AllGroupsPanel(const GroupsSourceBar& source, QWidget* parent);

    void clear();  // for another source
    // `groups` are those that the filter leaves, in the order of the list.
    void showGroups(const InvestigationFeed& feed, std::vector<GroupHealth> groups);

    void setStarred(std::set<std::string> groups) { m_starred = std::move(groups); }  // for the next showGroups()

    QString summary() const;  // Markdown, of the listed events

    OverviewView& view() const { return *m_view; }
    EventTable& events() const { return *m_events; }
    TimelineBar& bar() const { return *m_bar; }

Q_SIGNALS:
    // `timeMs` below 0: the present. `member` is a member id, or empty. `eventMs` is the start of the event to
    // select, or -1.
    void groupOpened(const QString& group, qint64 timeMs, const QString& member, qint64 eventMs);

private:
    TimelineBar* m_bar;
    OverviewView* m_view;
    EventTable* m_events;
    std::set<std::string> m_starred;
    bool m_hasScale = false;  // it was fitted to this source
};

}  // namespace brokerscope
