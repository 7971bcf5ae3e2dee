#pragma once

#include "core/workbench/comparison/broker_comparison.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/base/reading_context.h"

#include <QDialog>
#include <QTimer>

#include <atomic>

class QProgressBar;

namespace brokerscope {

class MessageBar;
class TextTable;
struct ListedTopic;

// What the records of an internal topic make against what the brokers say now. Reads all of the topic for itself, on a
// thread of the pool; deletes itself when it is closed, which cancels. GUI thread. Workbench and registry must outlive
// the work of the pool.
class BrokerComparisonWindow : public QDialog {
    Q_OBJECT

public:
    explicit BrokerComparisonWindow(QWidget* parent);

    void compare(Workbench& workbench, const ReadingContext& context, const ListedTopic& topic,
                 std::shared_ptr<const ClusterSnapshot> snapshot);
    bool isComparing() const { return m_work.isRunning(); }

Q_SIGNALS:
    void recordWanted(int partition, qint64 offset);  // behind a difference

private:
    void take(const Result<TopicComparison>& compared);

    MessageBar* m_messages;
    QProgressBar* m_progress;
    TextTable* m_differences;
    std::vector<RecordPlace> m_records;  // by row
    QTimer m_progressDue;
    LatestWork m_work;
};

}  // namespace brokerscope
