#pragma once

#include "core/workbench/collections/scenario_result.h"
#include "ui/models/base/reading_context.h"

#include <QWidget>

#include <map>

class QCheckBox;
class QLabel;
class QProgressBar;
class QPushButton;
class QTreeWidget;
class QTreeWidgetItem;

namespace brokerscope {

class MessageBar;
class ScenarioDetails;
class ScenarioWorker;

// The scenarios by area with their verdicts, as `bscope check --scenarios` gives them. The workbench supplies the
// settings of its cluster, and must outlive the panel. GUI thread.
class ScenarioPanel : public QWidget {
    Q_OBJECT

public:
    ScenarioPanel(const Workbench& workbench, const ReadingContext& reading, QWidget* parent);

    // Ends a run after its cleanup, and withdraws a pending confirmation.
    void stop();
    // Also forgets the results, which belong to the previous cluster.
    void leaveCluster();
    void saveCurrent(const QString& parentFolder);

Q_SIGNALS:
    void leftoversFound(const QString& message);  // in a cluster that the window has left

private:
    QWidget* makeList();
    QLayout* makeButtons();
    void confirm(const std::vector<std::string>& names);
    void start(const std::vector<const Scenario*>& scenarios);
    void addResult(const ScenarioResult& result);
    void finish(const QString& problem);
    void refresh();
    void showCurrent();
    const Scenario* currentScenario() const;                         // null: none, or an area
    const ScenarioResult* resultOf(const Scenario* scenario) const;  // null: none

    const Workbench& m_workbench;
    const SchemaRegistry& m_registry;
    MessageBar* m_messages;
    QTreeWidget* m_tree;
    ScenarioDetails* m_details;
    QProgressBar* m_progress;
    QLabel* m_summary;
    QPushButton* m_runAll = nullptr;
    QPushButton* m_runSelected = nullptr;
    QPushButton* m_stop = nullptr;
    QPushButton* m_save = nullptr;
    QCheckBox* m_hideSame = nullptr;
    std::map<const Scenario*, QTreeWidgetItem*> m_items;
    std::vector<ScenarioResult> m_results;
    ScenarioWorker* m_worker = nullptr;  // null: no run
    QString m_cluster;                   // of that run
    QStringList m_leftovers;             // of that run
    bool m_hasLeftCluster = false;       // since that run started
};

}  // namespace brokerscope
