#pragma once

#include "ui/pages/groups/group_selection.h"
#include "ui/pages/groups/timeline_bar.h"
#include "ui/parts/investigation_feed.h"

#include <QPointer>
#include <QWidget>

class QLabel;
class QSplitter;
class QTimer;
class QTreeView;

namespace brokerscope {

class EmptyPage;
class GroupDetails;
class GroupFindingsList;
class GroupListModel;
class GroupNow;
class GroupPicker;
class GroupTables;
class GroupTimelines;
class GroupsSourceBar;
class LineChart;
class LogFindingsView;
class MessageBar;
class OpenDocument;
class SchemaRegistry;
class TimelineView;
class UnlistedFindingsBar;

// The groups of a feed at the left; of the chosen one a timeline, why it rebalanced, who has what, and the raw things
// behind it. GUI thread. The registry must outlive it.
class GroupsPage : public QWidget {
    Q_OBJECT

public:
    explicit GroupsPage(const SchemaRegistry& registry, QWidget* parent = nullptr);
    ~GroupsPage() override;

    // Forgets what an earlier feed said, connects to this one and starts it. Not owned; null: none.
    void setFeed(InvestigationFeed* feed);
    // Chosen as soon as the list has it; empty: none.
    void chooseGroup(const QString& group);
    QString group() const { return QString::fromStdString(m_selection.group()); }
    void focusFilter();
    bool awaitsGroup() const { return !m_selection.requested().empty(); }
    // `field`: a path as in a Citation, or only "request" or "response"; empty: what says most about the group.
    void askForEvidence(const EventEvidence& evidence, const QString& field = {});
    // Answers evidenceWanted(): what it is, and the exchange or record decoded; null where it is not kept any more.
    void showEvidence(const QString& title, const std::shared_ptr<OpenDocument>& document);
    // What stands there without a feed, and its button; the button is actionWanted().
    void setIdleText(const QString& nextStep, const QString& action);
    // Of the chosen group; nothing is written without one. False: it could not be, and the page says why.
    bool saveAs(TimelineBar::Export kind, const QString& path);

    GroupListModel& model() const;
    GroupTimelines& timelines() const { return *m_timelines; }
    QTreeView& list() const;
    GroupsSourceBar& sourceBar() const { return *m_sourceBar; }
    MessageBar& messages() const { return *m_messages; }
    InvestigationFeed* feed() const { return m_feed; }
    LineChart& lag() const { return *m_lag; }
    TimelineView& timeline() const { return *m_view; }
    GroupFindingsList& findings() const { return *m_findings; }
    LogFindingsView& logFindings() const { return *m_logFindings; }
    GroupDetails& details() const;
    GroupTables& tables() const { return *m_tables; }
    TimelineBar& bar() const { return *m_bar; }

Q_SIGNALS:
    // The raw thing behind an event is to be shown: the owner finds it by its id and calls showEvidence().
    void evidenceWanted(const brokerscope::EventEvidence& evidence, std::optional<bool> isRequest);
    void loaded();  // more of the feed is shown
    void actionWanted();
    void allFindingsWanted();
    // What was written about the group in its topic is to be shown.
    void recordsWanted(const QString& group);
    void pathHovered(const QString& text);
    // For a notification: "payments-app rebalances: c-3 joined".
    void rebalanceBegan(const QString& group, const QString& sentence);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    QWidget* makeList();
    QWidget* makeGroupSide();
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
    void updateShown();
    void refreshList();
    void joinLag();
    void showFinding(const Finding& finding);
    void followEvidence();
    SharedTimeline current() const;
    std::int64_t nowMs() const;

    QPointer<InvestigationFeed> m_feed;
    GroupSelection m_selection;
    QString m_evidenceField;
    std::int64_t m_evidenceOffset = -1;
    QString m_evidenceMember;  // id of the member that the evidence last asked for is about
    bool m_hasList = false;    // the feed has said which groups there are
    std::int64_t m_refreshedMs = 0;
    std::int64_t m_listedMs = 0;
    bool m_isMoveSelected = false;  // the selected partition is a row of the moves
    GroupTimelines* m_timelines = nullptr;
    GroupPicker* m_picker = nullptr;
    GroupsSourceBar* m_sourceBar = nullptr;
    TimelineBar* m_bar = nullptr;
    MessageBar* m_messages = nullptr;
    UnlistedFindingsBar* m_unlisted = nullptr;
    LogFindingsView* m_logFindings = nullptr;
    TimelineView* m_view = nullptr;
    LineChart* m_lag = nullptr;     // hidden where no lag was told
    EmptyPage* m_noNews = nullptr;  // in place of the timeline
    QLabel* m_sources = nullptr;
    MessageBar* m_problemBar = nullptr;
    std::string m_problem;  // of the group that is shown; said once, so that it can be dismissed
    GroupFindingsList* m_findings = nullptr;
    std::shared_ptr<const GroupNow> m_now;  // null: the group has no timeline
    GroupTables* m_tables = nullptr;
    QSplitter* m_columns = nullptr;
    EmptyPage* m_empty = nullptr;
    QTimer* m_ticker = nullptr;
    QString m_idleText;
    QString m_idleAction;
};

}  // namespace brokerscope
