#pragma once

#include "ui/pages/traffic/models/traffic_columns.h"

#include <QPushButton>

#include <array>
#include <functional>
#include <map>

class QTableView;
class QUndoStack;

namespace brokerscope {

class ColumnFitter;
class EndFollower;
class SchemaRegistry;
class StatisticsPanel;
class TrafficDelegate;
class TrafficModel;
class TrafficTabs;

// How the list of Traffic is looked at: its columns, colours, order and marks. A button with the menu of the view,
// and the menu of a row. GUI thread. Model, table and registry must outlive it.
class TrafficTools : public QPushButton {
    Q_OBJECT

public:
    TrafficTools(const SchemaRegistry& registry, TrafficModel& model, QTableView& table, TrafficTabs& tabs,
                 QWidget* parent = nullptr);

    void setRoom(int width);            // pixels that the columns have; those that nobody chose give way to the summary
    void setFollowing(bool following);  // the end of the list
    void setShowsClients(bool shown);   // their two columns, unless the user has decided
    void togglePin();                   // of the chosen exchange
    void askForNote();
    QUndoStack& changes() const { return *m_changes; }  // of marks, rules and columns, until other rows are listed
    void askForRules();
    void askForColumns();
    void addFieldColumn(const QString& path);
    QMenu& rowMenu() const { return *m_rowMenu; }
    QAction& background() const { return *m_background; }  // whether background requests are listed
    QAction& following() const { return *m_following; }
    QAction& grouping() const { return *m_grouping; }
    void stepToProblem(bool backwards);
    void showStatistics();
    StatisticsPanel& statistics() const;
    QAction& showsChart() const { return *m_showsChart; }
    void setRoomForChart(bool hasRoom);  // decides whether it is shown, until the user has
    TrafficDelegate& delegate() const { return *m_delegate; }

    // Columns, rules and order; and back again. What cannot be read of it is passed over.
    QByteArray state() const;
    void restoreState(const QByteArray& state);

private:
    void setUpMenu();
    void setUpHeader();
    void fillColumns(QMenu& menu);
    void resetColumns();
    void setFieldColumns(QStringList paths);
    void changeView(const std::function<void()>& change);  // as a step that can be undone
    void chooseColumns();

    const SchemaRegistry& m_registry;
    TrafficModel& m_model;
    QTableView& m_table;
    TrafficTabs& m_tabs;
    TrafficDelegate* m_delegate;
    ColumnFitter& m_fitter;
    EndFollower* m_follower;
    QUndoStack* m_changes;
    QMenu* m_rowMenu = nullptr;
    QAction* m_background = nullptr;
    QAction* m_following = nullptr;
    QAction* m_grouping = nullptr;
    QMenu* m_columns = nullptr;
    QAction* m_showsChart = nullptr;
    std::optional<bool> m_chartChoice;
    std::map<int, bool> m_chosen;  // columns that were switched on or off by hand
    int m_room = 0;
    bool m_showsClients = false;
};

}  // namespace brokerscope
