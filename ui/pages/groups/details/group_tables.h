#pragma once

#include "core/groups/lag/group_lag.h"
#include "core/groups/timeline/timeline_snapshot.h"
#include "ui/pages/groups/timeline/lane_layout.h"

#include <QFrame>
#include <QTimeZone>

#include <cstdint>
#include <map>
#include <memory>

class QAbstractItemModel;
class QCheckBox;
class QLabel;
class QPushButton;
class QStackedWidget;
class QTabBar;
class QTableView;
class QToolButton;

namespace brokerscope {

class AssignmentModel;
class GroupDetails;
class GroupSettings;
class Inspector;
class SequenceView;
class LogExcerptView;
class LagModel;
class MembersModel;
class OpenDocument;
class SchemaRegistry;
class SegmentedControl;
class TitleBar;
class WhatIfPanel;

// The tabs below a timeline: events with their details, members, partitions with their lag and assignment, and the raw
// thing behind an event. Only the table that is seen is made up to date; another one is when it is chosen. GUI thread.
class GroupTables : public QFrame {
    Q_OBJECT

public:
    // Saved workspaces store these numbers. 3 and 7 were tabs of rebalances and findings, which are now in Details, the
    // Events tab. Lag and Owners share the Partitions tab, and Sequence is a view of the Evidence tab.
    enum class Table : int { Details = 0, Members = 1, Owners = 2, Lag = 4, Evidence = 5, Sequence = 6 };
    // What the assignment is compared with.
    enum class Comparison : int { Target, Before, Moment };  // Before: the rebalance that is told of

    // The registry must outlive it.
    explicit GroupTables(const SchemaRegistry& registry, QWidget* parent = nullptr);

    void setTimeline(const SharedTimeline& timeline);  // of another group; null: empty
    // The group as it is now, and everything as of that moment; `rebalance` is the number of the one that is told of,
    // 0: none.
    void show(const SharedTimeline& timeline, std::int64_t timeMs, std::uint32_t rebalance);
    // How far the group is behind now; setTimeline() forgets it.
    void takeLag(const GroupLag& lag);
    void setSettings(std::shared_ptr<const GroupSettings> settings);  // for the migration check; may be null
    void setTable(Table table);                                       // a number that names no tab leads to Details
    Table table() const;
    void setComparison(Comparison comparison);
    // The moment of now is what the assignment is compared with from now on.
    void pinMoment();
    // The raw exchange or record, with what it is; null: it cannot be shown, and the title says why.
    void showEvidence(const QString& title, const std::shared_ptr<OpenDocument>& document);
    void showEvidence(const LogPlace& line, const std::optional<std::string>& savedText);
    QList<QTableView*> objectTables() const { return {m_memberTable, m_assignmentTable}; }
    void chooseCurrent(const QTableView& table);  // emits the signal of its current row again
    SequenceView& sequence() const { return *m_sequence; }

    GroupDetails& details() const { return *m_details; }
    MembersModel& members() const { return *m_members; }
    AssignmentModel& assignment() const { return *m_assignment; }
    LagModel& lag() const { return *m_lag; }
    Inspector& inspector() const { return *m_inspector; }

Q_SIGNALS:
    void tableChanged();
    void legendToggled(bool isVisible);
    void maximizeToggled(bool isMaximized);
    void stepWanted(int step);  // 1: the next rebalance, -1: the one before
    void memberChosen(std::uint32_t member);
    void partitionChosen(std::uint32_t partition);
    void pathHovered(const QString& text);

private:
    QTableView* makeTable(QAbstractItemModel& model, const char* id, const QString& name);
    QWidget* makeAssignment();
    void setUpChoices();
    void setUpTitle();
    void showTable();
    void refreshTable();
    const Rebalance* shownRebalance() const;  // null: none
    bool isByPartition() const;
    void showAssignment();
    void updateRemark();

    SharedTimeline m_timeline;
    std::int64_t m_timeMs = 0;
    std::int64_t m_pinnedMs = -1;
    std::uint32_t m_rebalance = 0;
    bool m_isShowing = false;  // choices that come from within are no choices
    QTimeZone m_zone;
    MembersModel* m_members = nullptr;
    AssignmentModel* m_assignment = nullptr;
    LagModel* m_lag = nullptr;
    TitleBar* m_title = nullptr;
    QTabBar* m_choice = nullptr;
    GroupDetails* m_details = nullptr;
    SegmentedControl* m_comparison = nullptr;
    SegmentedControl* m_partitionView = nullptr;
    QToolButton* m_showsSequence = nullptr;
    bool m_hasTraffic = false;  // of the members, which a sequence needs
    QToolButton* m_maximize = nullptr;
    WhatIfPanel* m_whatIf = nullptr;
    GroupLag m_latestLag;
    QPushButton* m_pin = nullptr;
    QLabel* m_note = nullptr;  // below the table
    std::shared_ptr<const GroupSettings> m_settings;
    QCheckBox* m_onlyDifferences = nullptr;
    QStackedWidget* m_stack = nullptr;
    QTableView* m_memberTable = nullptr;
    QTableView* m_assignmentTable = nullptr;
    std::map<Table, QWidget*> m_pages;
    QStackedWidget* m_evidence = nullptr;
    LogExcerptView* m_logLines = nullptr;
    QString m_logPlace;
    SequenceView* m_sequence = nullptr;
    Inspector* m_inspector = nullptr;
};

}  // namespace brokerscope
