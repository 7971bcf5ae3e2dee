#include "ui/pages/topics/topic_overview.h"

#include "core/workbench/detail/await_result.h"
#include "core/workbench/groups/group_survey.h"
#include "core/workbench/topics/log_bounds.h"
#include "core/workbench/workbench.h"
#include "ui/models/base/value_format.h"
#include "ui/style/metrics.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/text_table.h"

#include <QTableView>
#include <QTime>
#include <QVBoxLayout>

#include <fmt/ranges.h>

namespace brokerscope {

namespace {

struct OverviewRows {
    std::vector<QStringList> rows;
    std::string problem;
};

QString knownNumber(const std::optional<std::int64_t>& number) {
    return number ? grouped(*number) : QString();
}

OverviewRows partitionRows(const ListedTopic& topic, const TopicInfo* info, TopicBounds bounds) {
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
        found.rows.push_back({QString::number(number), knownNumber(log.start), knownNumber(log.end),
                              sizes.contains(number) ? grouped(sizes.at(number)) : QString(),
                              partition.leader >= 0 ? QString::number(partition.leader)
                              : info != nullptr     ? TopicOverview::tr("none")
                                                    : QString(),
                              brokers(partition.replicas), brokers(partition.inSync)});
    }
    return found;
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
        if (group.type == GroupType::Share) {
            wanted.shareGroups.insert(group.group);
        }
    }
    auto all =
        wanted.groups.empty() ? std::vector<GroupOffsets>() : awaitResult(workbench.groupOffsets(wanted), cancel);
    if (!all) {
        return {{}, all.error().text()};
    }
    for (GroupOffsets& offsets : *all) {
        const SurveyedGroup& group = *std::ranges::lower_bound(survey.groups, offsets.group, {}, &SurveyedGroup::group);
        found.problem = offsets.problem.empty() ? found.problem : offsets.group + ": " + offsets.problem;
        std::erase_if(offsets.partitions, [&topic](const PartitionOffsets& each) { return each.topic != topic; });
        const auto members = std::ranges::count_if(group.members, [&topic](const MemberStatus& member) {
            return member.assigned != nullptr && std::ranges::count(*member.assigned, topic, &AssignedTopic::name) > 0;
        });
        if (members > 0 || !offsets.partitions.empty()) {
            found.rows.push_back({QString::fromStdString(group.group), grouped(members),
                                  grouped(std::ssize(offsets.partitions)), knownNumber(offsets.totalLag()),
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
    , m_table(kind == Kind::Groups ? new TextTable({tr("Group"), tr("Assigned members"), tr("Partitions with offsets"),
                                                    tr("Lag"), tr("State")},
                                                   1, 4, this)
                                   : new TextTable({tr("Partition"), tr("Log start"), tr("High watermark"), tr("Bytes"),
                                                    tr("Leader"), tr("Replicas"), tr("ISR")},
                                                   0, 5, this))
    , m_status(new ElidedLabel({}, ElidedLabel::Rank::Muted, this)) {
    QTableView* view = m_table->makeView(
        kind == Kind::Groups ? tr("Groups that consume the topic") : tr("Partitions of the topic"), this);
    connect(view, &QTableView::activated, this,
            [this](const QModelIndex& cell) { Q_EMIT activated(cell.siblingAtColumn(0).data().toString()); });
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(Metrics::Spacing, Metrics::Spacing, Metrics::Spacing, Metrics::Spacing);
    layout->addWidget(m_status);
    layout->addWidget(view, 1);
}

void TopicOverview::load(const ListedTopic* topic, const std::shared_ptr<const ClusterSnapshot>& snapshot) {
    const TopicInfo* info = topic != nullptr && topic->isOfCluster() && snapshot != nullptr
                                ? snapshot->topic(topic->name.toStdString())
                                : nullptr;
    m_work.cancel();
    m_table->setTexts(topic != nullptr && m_kind == Kind::Partitions ? partitionRows(*topic, info, {}).rows
                                                                     : std::vector<QStringList>());
    m_status->setText(info != nullptr          ? tr("Loading…")
                      : m_kind == Kind::Groups ? tr("Groups are listed for the topics of a connected cluster.")
                                               : QString());
    if (info == nullptr) {
        return;
    }
    m_work.start(
        this,
        [&workbench = m_workbench, settings = m_workbench.settings(), context = m_context.frozen(), kind = m_kind,
         listed = *topic, own = *info](const CancelToken& cancel) {
            return cancel.isCancelled() ? OverviewRows()
                   : kind == Kind::Groups
                       ? consumerRows(workbench, context, own.name, cancel)
                       : partitionRows(listed, &own, readTopicBoundsWith(workbench, settings, {&own}, cancel));
        },
        [this](const OverviewRows& found) {
            m_table->setTexts(found.rows);
            m_status->setText(
                !found.problem.empty() ? tr("Incomplete: %1").arg(QString::fromStdString(found.problem))
                : found.rows.empty()
                    ? tr("No group has offsets or partitions of this topic.")
                    : tr("As of %1. Double-click a row to open it.").arg(QTime::currentTime().toString()));
        });
}

}  // namespace brokerscope
