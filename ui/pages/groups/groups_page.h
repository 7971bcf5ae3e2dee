#pragma once

#include "ui/pages/groups/details/group_now.h"
#include "ui/pages/groups/details/group_tables.h"
#include "ui/pages/groups/group_events.h"
#include "ui/pages/groups/group_evidence.h"
#include "ui/pages/groups/group_panel.h"
#include "ui/pages/groups/group_picker.h"
#include "ui/pages/groups/models/group_assessor.h"
#include "ui/pages/groups/overview/event_table.h"
#include "ui/pages/groups/timeline_bar.h"
#include "ui/parts/investigation_feed.h"

#include <QPointer>
#include <QWidget>

class QSplitter;
class QStackedWidget;
class QTimer;
class QTreeView;

namespace brokerscope {

class AllGroupsPanel;
class EmptyPage;
class GroupTimelines;
class LogFindingsView;
class UnlistedFindingsBar;

// The groups of a feed at the left; at the right all of them on one time axis, or of the chosen one a timeline, its
// events, who has what, and the raw things behind it. GUI thread. The registry must outlive it.
class GroupsPage : public QWidget {
    Q_OBJECT

public:
    explicit GroupsPage(const SchemaRegistry& registry, QWidget* parent = nullptr);

    void setFeed(InvestigationFeed* feed);   // in place of an earlier one, and starts it. Not owned; null: none
    void chooseGroup(const QString& group);  // as soon as the list has it; empty: none
    void chooseAllGroups() { m_picker->chooseAllGroups(); }
    bool showsAllGroups() const { return m_selection.isAllGroups(); }
    QString group() const { return QString::fromStdString(m_selection.group()); }
    void focusFilter() { m_picker->focusFilter(); }
    bool awaitsGroup() const { return !m_selection.requested().empty(); }
    void setIdleText(const QString& nextStep, const QString& action);  // without a feed; the button is actionWanted()
    void copySummary() const;  // of the selected event or range, or else of what is in view
    // Of what is shown; nothing is written without a timeline. False: it could not be, and the page says why.
    bool saveAs(TimelineBar::Export kind, const QString& path);

    GroupPicker& picker() const { return *m_picker; }
    GroupListModel& model() const { return m_picker->model(); }
    GroupTimelines& timelines() const { return *m_timelines; }
    QTreeView& list() const { return m_picker->list(); }
    GroupsSourceBar& sourceBar() const { return *m_sourceBar; }
    MessageBar& messages() const { return *m_messages; }
    const GroupNow* now() const { return m_now.get(); }  // not null while a timeline is shown
    InvestigationFeed* feed() const { return m_feed; }
    LineChart& lag() const { return m_panel->lag(); }
    TimelineView& timeline() const { return m_panel->view(); }
    LogFindingsView& logFindings() const { return *m_logFindings; }
    GroupDetails& details() const { return tables().details(); }
    GroupTables& tables() const { return m_panel->tables(); }
    GroupEvidence& evidence() const { return *m_evidence; }
    GroupEvents& groupEvents() const { return *m_events; }
    TimelineBar& bar() const { return m_panel->bar(); }
    AllGroupsPanel& allGroups() const { return *m_allGroups; }
    EventTable& events() const;  // of the view that is shown

Q_SIGNALS:
    void loaded();  // more of the feed is shown
    void actionWanted();
    void allFindingsWanted();
    void recordsWanted(const QString& group);  // those in __consumer_offsets
    void pathHovered(const QString& text);
    void rebalanceBegan(const QString& group, const QString& sentence);  // "payments-app rebalances: c-3 joined"

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    QWidget* makeList();
    void setUpTimeline();
    void setUpTables();
    void showSnapshot(const InvestigationSnapshot& before);
    void showFinished();
    void showSources();
    void showFailure(const std::string& message);  // empty: it is over
    void takeListings(const std::vector<GroupListing>& groups);
    void takeLags(const std::vector<GroupLag>& lags);
    void takeChanges(const std::vector<std::string>& groups);
    void showChosen(const QString& group);
    void showGroup();
    void tick();
    void refreshAll();
    void refreshStory();
    void refreshFacts();
    void placeUnlistedBar(bool isBesideGroups);
    void updateShown();
    void showList(std::vector<GroupHealth> groups);
    void refreshAllGroups();  // from the list as it is
    void joinLag();
    void showOutages();
    SharedTimeline current() const { return m_now != nullptr ? m_now->timeline() : nullptr; }
    std::int64_t nowMs() const;

    QPointer<InvestigationFeed> m_feed;
    GroupSelection m_selection;
    bool m_hasList = false;  // the feed has said which groups there are
    std::int64_t m_refreshedMs = 0;
    GroupAssessor m_assessor{std::bind_front(&GroupsPage::showList, this)};
    GroupTimelines* m_timelines = nullptr;
    GroupPicker* m_picker = nullptr;
    GroupsSourceBar* m_sourceBar = nullptr;
    MessageBar* m_messages = nullptr;
    UnlistedFindingsBar* m_unlisted = nullptr;
    LogFindingsView* m_logFindings = nullptr;
    QStackedWidget* m_panels = nullptr;
    GroupPanel* m_panel = nullptr;
    GroupEvidence* m_evidence = nullptr;
    AllGroupsPanel* m_allGroups = nullptr;
    std::string m_problem;                  // of the group that is shown; said once, so that it can be dismissed
    std::shared_ptr<const GroupNow> m_now;  // null: the group has no timeline
    GroupEvents* m_events = nullptr;
    ChosenRange m_range;
    QSplitter* m_columns = nullptr;
    EmptyPage* m_empty = nullptr;
    QTimer* m_ticker = nullptr;
    QString m_idleText;
    QString m_idleAction;
};

}  // namespace brokerscope
