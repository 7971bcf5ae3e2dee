#include "ui/pages/topics/record_groups_panel.h"

#include "core/workbench/groups/byte_budget.h"
#include "ui/models/base/column_model.h"
#include "ui/models/base/value_format.h"
#include "ui/style/metrics.h"
#include "ui/widgets/tables/plain_table.h"

#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxCachedPartitions = 64;

// With many groups, stepping through records must not take more than the budget's rate.
std::chrono::seconds freshnessOf(const PartitionCommits& commits) {
    constexpr std::int64_t kMinFreshSeconds = 3;
    constexpr std::int64_t kBytesPerGroup = 250;
    const std::int64_t bytes = static_cast<std::int64_t>(commits.askedGroups) * kBytesPerGroup;
    return std::chrono::seconds(std::max(kMinFreshSeconds, bytes / ByteBudget::kBytesPerSecond));
}

QLabel* makeWrappedLabel(QWidget* parent) {
    auto* label = new QLabel(parent);
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    return label;
}

}  // namespace

// The groups with an offset of the partition, and where each is relative to one record.
class RecordGroupsModel : public ColumnModel<const std::pair<std::string, std::int64_t>&> {
public:
    explicit RecordGroupsModel(QObject* parent) : ColumnModel(parent, ToolTips::CellText) {
        addTextColumn("group", RecordGroupsPanel::tr("Group"),
                      [](const auto& row) { return shownText(QString::fromStdString(row.first)); });
        addNumberColumn("committed-offset", RecordGroupsPanel::tr("Committed offset"),
                        [](const auto& row) { return QString::number(row.second); });
        addTextColumn("committed-past", RecordGroupsPanel::tr("Committed past this record"),
                      [this](const auto& row) { return positionText(row.second); });
    }

    // The scroll position stays while only the record changes.
    void setRecord(std::shared_ptr<const PartitionCommits> commits, std::int64_t offset) {
        m_offset = offset;
        if (commits != m_commits) {
            beginResetModel();
            m_commits = std::move(commits);
            endResetModel();
        } else if (rowCount() > 0) {
            Q_EMIT dataChanged(index(0, columnCount() - 1), index(rowCount() - 1, columnCount() - 1));
        }
    }

protected:
    std::size_t rowTotal() const override { return m_commits != nullptr ? m_commits->offsets.size() : 0; }
    const std::pair<std::string, std::int64_t>& rowAt(int row) const override {
        return m_commits->offsets[static_cast<std::size_t>(row)];
    }

private:
    QString positionText(std::int64_t committed) const {
        switch (commitPosition(committed, m_offset, m_commits->logEnd)) {
            case CommitPosition::Past:
                return RecordGroupsPanel::tr("yes");
            case CommitPosition::AtRecord:
                return RecordGroupsPanel::tr("no, it resumes here");
            case CommitPosition::Before:
                return RecordGroupsPanel::tr("no, %1 behind").arg(grouped(m_offset - committed));
            case CommitPosition::BeyondLog:
                break;
        }
        return RecordGroupsPanel::tr("unknown: its offset is beyond the log end, %1").arg(m_commits->logEnd);
    }

    std::shared_ptr<const PartitionCommits> m_commits;
    std::int64_t m_offset = -1;
};

RecordGroupsPanel::RecordGroupsPanel(QWidget* parent)
    : QWidget(parent)
    , m_model(new RecordGroupsModel(this))
    , m_summary(makeWrappedLabel(this))
    , m_omissions(makeWrappedLabel(this))
    , m_refresh(new QPushButton(tr("Refresh"), this))
    , m_table(
          makePlainTable(*m_model, "groups-of-the-record", tr("Committed offsets of the record's partition"), this)) {
    m_table->setFrameShape(QFrame::NoFrame);
    growColumns(*m_table);
    m_omissions->setForegroundRole(QPalette::PlaceholderText);
    m_omissions->setContentsMargins(Metrics::Margin, 0, Metrics::Margin, Metrics::Spacing / 2);
    connect(m_refresh, &QPushButton::clicked, this, [this] {
        forgetReadings();
        readIfDue();
    });
    auto* heading = new QHBoxLayout;
    heading->setContentsMargins(Metrics::Margin, Metrics::Spacing / 2, Metrics::Spacing, 0);
    heading->addWidget(m_summary, 1);
    heading->addWidget(m_refresh, 0, Qt::AlignTop);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addLayout(heading);
    layout->addWidget(m_omissions);
    layout->addWidget(m_table, 1);
    showCommits();
}

RecordGroupsPanel::~RecordGroupsPanel() {
    m_cancel.cancel();
}

void RecordGroupsPanel::setSource(Workbench* workbench, const Uuid& topicId) {
    m_workbench = workbench;
    m_topicId = topicId;
    m_offset = -1;
    forgetReadings();
    showCommits();
}

void RecordGroupsPanel::forgetReadings() {
    m_work.cancel();
    std::exchange(m_cancel, CancelToken()).cancel();
    m_client.reset();
    m_readings.clear();
}

void RecordGroupsPanel::showRecord(const PartitionKey& partition, std::int64_t offset) {
    m_partition = partition;
    m_offset = offset;
    readIfDue();
}

void RecordGroupsPanel::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    readIfDue();
}

void RecordGroupsPanel::readIfDue() {
    const auto known = m_readings.find(m_partition);
    const bool isFresh = known != m_readings.end() && !known->second.freshness.hasExpired();
    if (isVisible() && m_workbench != nullptr && m_offset >= 0 && !isFresh && !m_work.isRunning()) {
        if (m_client == nullptr) {
            m_client = std::make_shared<const ClusterClient>(*m_workbench, ReadOptions{m_cancel, kBriefRetryPeriod});
        }
        m_work.start(
            this,
            [client = m_client, partition = m_partition, topicId = m_topicId](const CancelToken&) {
                return std::make_shared<const PartitionCommits>(readPartitionCommits(*client, partition, topicId));
            },
            [this, partition = m_partition,
             time = QTime::currentTime()](const std::shared_ptr<const PartitionCommits>& commits) {
                if (m_readings.size() >= kMaxCachedPartitions) {
                    m_readings.clear();
                }
                m_readings[partition] = {commits, time, QDeadlineTimer(freshnessOf(*commits))};
                // A client that has failed does not retry any more, and may be of an earlier connection.
                if (!commits->failure.empty()) {
                    m_client.reset();
                }
                readIfDue();
            });
    }
    showCommits();
}

QString RecordGroupsPanel::summaryOf(const Reading& reading) const {
    const PartitionCommits& commits = *reading.commits;
    if (!commits.failure.empty()) {
        return tr("Cannot read the groups' offsets: %1").arg(visibleText(QString::fromStdString(commits.failure)));
    }
    const QString time = reading.time.toString();
    if (commits.offsets.empty()) {
        return tr("No committed offset of this partition was found at %1.").arg(time);
    }
    const auto past = std::ranges::count_if(commits.offsets, [&](const auto& group) {
        return commitPosition(group.second, m_offset, commits.logEnd) == CommitPosition::Past;
    });
    return tr("%1 of %2 had committed past this record at %3. A commit does not prove that it was processed.")
        .arg(grouped(past), countText(commits.offsets.size(), tr("group"), tr("groups")), time);
}

void RecordGroupsPanel::showCommits() {
    const auto known = m_offset >= 0 ? m_readings.find(m_partition) : m_readings.end();
    const auto commits = known != m_readings.end() ? known->second.commits : nullptr;
    if (m_offset < 0) {
        m_summary->setText(tr("Select a record to see which groups have committed past it."));
    } else if (m_workbench == nullptr) {
        m_summary->setText(
            tr("Committed offsets are known only for records that were read from a cluster, not from a file."));
    } else {
        m_summary->setText(commits != nullptr ? summaryOf(known->second) : tr("Reading the groups' offsets…"));
    }
    QStringList omissions;
    if (commits != nullptr && commits->failure.empty()) {
        for (const std::string& omission : commits->omissions) {
            omissions.append(visibleText(QString::fromStdString(omission)));
        }
        omissions.append(tr("any groups that you may not describe"));
    }
    m_omissions->setText(omissions.isEmpty() ? QString()
                                             : tr("Left out: %1.").arg(omissions.join(QStringLiteral("; "))));
    m_refresh->setVisible(m_workbench != nullptr && m_offset >= 0);
    m_model->setRecord(commits, m_offset);
}

QString RecordGroupsPanel::summary() const {
    return m_summary->text();
}

QString RecordGroupsPanel::omissions() const {
    return m_omissions->text();
}

}  // namespace brokerscope
