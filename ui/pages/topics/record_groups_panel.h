#pragma once

// First: moc cannot read <compare> where nothing of the standard library came before it.
#include <QWidget>

#include "core/workbench/groups/partition_commits.h"
#include "ui/models/base/pool_work.h"

#include <QDeadlineTimer>
#include <QTime>

class QLabel;
class QPushButton;
class QTableView;

namespace brokerscope {

class RecordGroupsModel;

// Which groups have committed past the selected record. It asks the cluster only while it is visible, for one
// partition at a time, and uses a response for the next records too. GUI thread; the workbench outlives the work of
// the pool.
class RecordGroupsPanel : public QWidget {
    Q_OBJECT

public:
    explicit RecordGroupsPanel(QWidget* parent);
    ~RecordGroupsPanel() override;

    // Where the next records come from. Null: a file. `topicId` is zero if it is not known.
    void setSource(Workbench* workbench, const Uuid& topicId);
    void showRecord(const PartitionKey& partition, std::int64_t offset);  // offset -1: none

    QString summary() const;
    QString omissions() const;
    QTableView& table() const { return *m_table; }

protected:
    void showEvent(QShowEvent* event) override;

private:
    struct Reading {
        std::shared_ptr<const PartitionCommits> commits;
        QTime time;
        QDeadlineTimer freshness;
    };

    void forgetReadings();
    void readIfDue();
    void showCommits();
    QString summaryOf(const Reading& reading) const;

    Workbench* m_workbench = nullptr;
    Uuid m_topicId;
    PartitionKey m_partition;
    std::int64_t m_offset = -1;
    CancelToken m_cancel;                           // of the client
    std::shared_ptr<const ClusterClient> m_client;  // remembers the coordinators
    std::map<PartitionKey, Reading> m_readings;
    LatestWork m_work;
    RecordGroupsModel* m_model;
    QLabel* m_summary;
    QLabel* m_omissions;
    QPushButton* m_refresh;
    QTableView* m_table;
};

}  // namespace brokerscope
