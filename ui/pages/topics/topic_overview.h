#pragma once

// First: moc cannot read <compare> where nothing of the standard library came before it.
#include <QWidget>

#include "core/workbench/state/offsets_overview.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/base/reading_context.h"
#include "ui/pages/topics/models/topic_list_model.h"

class QTableView;

namespace brokerscope {

class ElidedLabel;
class TextTable;
class Workbench;

// A tab beside a topic's records: its partitions, or the groups that consume it. GUI thread; the workbench outlives
// the work of the pool.
class TopicOverview : public QWidget {
    Q_OBJECT
public:
    enum class Kind : std::uint8_t { Partitions, Groups };

    TopicOverview(Kind kind, Workbench& workbench, ReadingContext context, QWidget* parent);

    // Asks the cluster, if it is one of its topics. Null: it is cleared.
    void load(const ListedTopic* topic, const std::shared_ptr<const ClusterSnapshot>& snapshot);
    // What the overview of __consumer_offsets has found; none: its columns are hidden.
    void setOffsetsPartitions(const std::vector<PartitionOverview>& partitions);
    TextTable& table() const { return *m_table; }

Q_SIGNALS:
    void activated(const QString& name);  // a partition's number, or a group

private:
    void showRows();

    Kind m_kind;
    Workbench& m_workbench;
    ReadingContext m_context;
    TextTable* m_table;
    QTableView* m_view = nullptr;
    ElidedLabel* m_status;
    std::vector<QStringList> m_rows;
    std::map<QString, QStringList> m_offsetsCells;  // by the text of the partition's number
    LatestWork m_work;
};

}  // namespace brokerscope
