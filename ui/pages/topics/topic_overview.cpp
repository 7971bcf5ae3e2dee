#include "ui/pages/topics/topic_overview.h"

#include "core/groups/lag/lag_analysis.h"
#include "core/workbench/await_result.h"
#include "core/workbench/client/cluster_client.h"
#include "core/workbench/groups/group_survey.h"
#include "core/workbench/topics/log_bounds.h"
#include "core/workbench/workbench.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/topics/overview/overview_sentences.h"
#include "ui/parts/group_health.h"
#include "ui/style/metrics.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/tables/text_table.h"

#include <QTableView>
#include <QTime>
#include <QVBoxLayout>

#include <fmt/ranges.h>

namespace brokerscope {

namespace {

constexpr int kEndOfPartitionNumbers = 6;
constexpr int kFirstOffsetsColumn = 8;
constexpr int kOffsetsColumns = 2;

using StableOffsets = std::map<std::int32_t, std::optional<std::int64_t>>;  // by partition

struct OverviewRows {
    std::vector<QStringList> rows;
    std::string problem;
};

QString knownNumber(const std::optional<std::int64_t>& number) {
    return number ? grouped(*number) : QString();
}

StableOffsets readStableOffsets(Workbench& workbench, const TopicInfo& topic, const CancelToken& cancel) {
    std::vector<PartitionKey> partitions;
    for (const PartitionInfo& partition : topic.partitions) {
        if (partition.leader >= 0) {
            partitions.push_back({topic.name, partition.index});
        }
    }
    const ClusterClient client(workbench, {cancel});
    const auto offsets = client.offsets(partitions, kLatestOffset, IsolationLevel::ReadCommitted).wait();
    StableOffsets stable;
    for (std::size_t i = 0; i < partitions.size(); ++i) {
        if (offsets[i] && offsets[i]->offset >= 0) {
            stable[partitions[i].number] = offsets[i]->offset;
        }
    }
    return stable;
}

OverviewRows partitionRows(const ListedTopic& topic, const TopicInfo* info, TopicBounds bounds, StableOffsets stable) {
    OverviewRows found{{}, bounds.failedLeaders.empty() ? "" : bounds.failedLeaders.begin()->second.text()};
    const auto sizes = topic.bytesByPartition();
    const auto brokers = [](const std::vector<std::int32_t>& ids) {
        return QString::fromStdString(fmt::to_string(fmt::join(ids, ", ")));
    };
    for (const int number : topic.partitionNumbers()) {
        const LogBounds& log = bounds.partitions[{topic.name.toStdString(), number}];
        const PartitionInfo partition = info != nullptr && number < std::ssize(info->partitions)
                                            ? info->partitions[static_cast<std::size_t>(number)]
                                            : PartitionInfo();
        found.rows.push_back({QString::number(number), knownNumber(log.start), knownNumber(stable[number]),
                              knownNumber(log.end), sizes.contains(number) ? grouped(sizes.at(number)) : QString(),
                              partition.leader >= 0 ? QString::number(partition.leader)
                              : info != nullptr     ? TopicOverview::tr("none")
                                                    : QString(),
                              brokers(partition.replicas), brokers(partition.inSync)});
    }
    return found;
}

std::ptrdiff_t membersReading(const SurveyedGroup& group, const std::string& topic) {
    return std::ranges::count_if(group.members, [&topic](const MemberStatus& member) {
        return member.assigned != nullptr && std::ranges::count(*member.assigned, topic, &AssignedTopic::name) > 0;
    });
}

// Those with offsets of the topic, or with a member that has some of it.
OverviewRows consumerRows(Workbench& workbench, const ReadingContext& context, const std::string& topic,
                          const CancelToken& cancel) {
    GroupSurveyOptions options;
    options.isCancelled = [&cancel] { return cancel.isCancelled(); };
    options.storesEvents = false;
    const GroupSurveyResult survey = surveyGroups(workbench, context.registry(), options, context.limits());
    OverviewRows found{{},
                       survey.problem              ? survey.problem->text()
                       : survey.unanswered.empty() ? ""
                                                   : survey.unanswered.front()};
    GroupOffsetsOptions wanted;
    for (const SurveyedGroup& group : survey.groups) {
        wanted.groups.push_back(group.group);
        if (membersReading(group, topic) > 0) {
            wanted.subscribedTopics[group.group] = {topic};
        }
        if (group.type == GroupType::Share) {
            wanted.shareGroups.insert(group.group);
        }
    }
    auto all =
        wanted.groups.empty() ? std::vector<GroupOffsets>() : awaitResult(ClusterClient(workbench).lag(wanted), cancel);
    if (!all) {
        return {{}, all.error().text()};
    }
    for (GroupOffsets& offsets : *all) {
        const SurveyedGroup& group = *std::ranges::lower_bound(survey.groups, offsets.group, {}, &SurveyedGroup::group);
        found.problem = offsets.problem.empty() ? found.problem : offsets.group + ": " + offsets.problem;
        std::erase_if(offsets.partitions, [&topic](const PartitionOffsets& each) { return each.topic != topic; });
        const auto members = membersReading(group, topic);
        if (members > 0 || !offsets.partitions.empty()) {
            const GroupLag lag = lagOf({0, offsets}, context.registry());
            const auto committed = std::ranges::count_if(
                offsets.partitions, [](const PartitionOffsets& each) { return each.position() >= 0; });
            found.rows.push_back({QString::fromStdString(group.group), grouped(members), grouped(committed),
                                  lag.lag >= 0 ? totalLagText(lag.lag, lag.isPartial()) : QString(),
                                  QString::fromStdString(group.status.state)});
        }
    }
    return found;
}

}  // namespace

TopicOverview::TopicOverview(Kind kind, Workbench& workbench, ReadingContext context, QWidget* parent)
    : QWidget(parent)
    , m_kind(kind)
    , m_workbench(workbench)
    , m_context(std::move(context))
    , m_table(kind == Kind::Groups ? new TextTable({{"group", tr("Group")},
                                                    {"assigned-members", tr("Assigned members")},
                                                    {"partitions-with-offsets", tr("Partitions with offsets")},
                                                    {"lag", tr("Lag")},
                                                    {"state", tr("State")}},
                                                   1, 4, this)
                                   : new TextTable({{"partition", tr("Partition")},
                                                    {"log-start", tr("Log start")},
                                                    {"last-stable-offset", tr("Last stable offset")},
                                                    {"high-watermark", tr("High watermark")},
                                                    {"bytes", tr("Bytes")},
                                                    {"leader", tr("Leader")},
                                                    {"replicas", tr("Replicas")},
                                                    {"isr", tr("ISR")},
                                                    {"compacted-up-to", tr("Compacted up to")},
                                                    {"busiest-group", tr("Busiest group")}},
                                                   0, kEndOfPartitionNumbers, this))
    , m_status(new ElidedLabel({}, ElidedLabel::Rank::Muted, this)) {
    m_view = kind == Kind::Groups
                 ? m_table->makeSortedView("groups-that-consume-the-topic", tr("Groups that consume the topic"), this)
                 : m_table->makeSortedView("partitions-of-the-topic", tr("Partitions of the topic"), this);
    connect(m_view, &QTableView::activated, this,
            [this](const QModelIndex& cell) { Q_EMIT activated(cell.siblingAtColumn(0).data().toString()); });
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(Metrics::Spacing, Metrics::Spacing, Metrics::Spacing, Metrics::Spacing);
    layout->addWidget(m_status);
    layout->addWidget(m_view, 1);
    showRows();
}

void TopicOverview::setOffsetsPartitions(const std::vector<PartitionOverview>& partitions) {
    std::map<QString, QStringList> cells;
    for (const PartitionOverview& partition : partitions) {
        cells[QString::number(partition.partition)] = QStringList{
            compactionText(partition.compaction), shownText(QString::fromStdString(partition.busiestGroup))};
    }
    if (std::exchange(m_offsetsCells, cells) != cells) {
        showRows();
    }
}

void TopicOverview::showRows() {
    if (m_kind == Kind::Partitions) {
        for (QStringList& row : m_rows) {
            const auto cells = m_offsetsCells.find(row.front());
            row = row.first(kFirstOffsetsColumn) +
                  (cells != m_offsetsCells.end() ? cells->second : QStringList(kOffsetsColumns));
        }
        for (int column = kFirstOffsetsColumn; column < m_table->columnCount(); ++column) {
            m_view->setColumnHidden(column, m_offsetsCells.empty());
        }
    }
    m_table->setTexts(m_rows);
}

void TopicOverview::load(const ListedTopic* topic, const std::shared_ptr<const ClusterSnapshot>& snapshot) {
    const TopicInfo* info = topic != nullptr && topic->isOfCluster() && snapshot != nullptr
                                ? snapshot->topic(topic->name.toStdString())
                                : nullptr;
    m_work.cancel();
    m_rows.clear();
    if (topic != nullptr && m_kind == Kind::Partitions) {
        m_rows = partitionRows(*topic, info, {}, {}).rows;
    }
    showRows();
    m_status->setText(info != nullptr          ? tr("Loading…")
                      : m_kind == Kind::Groups ? tr("Groups are listed for the topics of a connected cluster.")
                                               : QString());
    if (info == nullptr) {
        return;
    }
    m_work.start(
        this,
        [&workbench = m_workbench, context = m_context.frozen(), kind = m_kind, listed = *topic,
         own = *info](const CancelToken& cancel) {
            if (cancel.isCancelled()) {
                return OverviewRows();
            }
            if (kind == Kind::Groups) {
                return consumerRows(workbench, context, own.name, cancel);
            }
            // First, so that it is never above the high watermark.
            const StableOffsets stable = readStableOffsets(workbench, own, cancel);
            return partitionRows(listed, &own, readTopicBounds(workbench, {&own}, cancel), stable);
        },
        [this](const OverviewRows& found) {
            m_rows = found.rows;
            showRows();
            m_status->setText(
                !found.problem.empty() ? tr("Incomplete: %1").arg(QString::fromStdString(found.problem))
                : found.rows.empty()
                    ? tr("No group has offsets or partitions of this topic.")
                    : tr("As of %1. Double-click a row to open it.").arg(QTime::currentTime().toString()));
        });
}

}  // namespace brokerscope
