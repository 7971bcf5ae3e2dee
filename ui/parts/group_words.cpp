#include "ui/parts/group_words.h"

#include "core/base/strings/counted.h"
#include "core/base/strings/rounded_duration.h"
#include "core/groups/timeline/connect_delay.h"
#include "core/text/formats/assignment_text.h"
#include "core/text/groups/group_labels.h"
#include "ui/models/base/value_format.h"

#include <QCoreApplication>
#include <QDateTime>

namespace brokerscope {

EventTextOptions textOptionsIn(const QTimeZone& zone) {
    EventTextOptions options;
    options.zone = [zone](std::int64_t ms) {
        return std::int64_t{1000} * zone.offsetFromUtc(QDateTime::fromMSecsSinceEpoch(ms, QTimeZone::utc()));
    };
    return options;
}

QStringList stringListOf(const std::vector<std::string>& texts) {
    QStringList list;
    for (const std::string& text : texts) {
        list.append(QString::fromStdString(text));
    }
    return list;
}

QString triggerText(const GroupLanes& lanes, const RebalanceTrigger& trigger) {
    return QString::fromStdString(triggerLabel(lanes, trigger));
}

QString evidenceShown(const EventEvidence& evidence) {
    return QString::fromStdString(escapedName(evidenceLabel(evidence)));
}

QString unownedShown(const MovedPartition& moved, const QString& unknown) {
    const std::string label = unassignedLabel(moved.unownedMs, moved.atLeastMs, moved.certainty);
    return label.empty() ? unknown : QString::fromStdString(label);
}

QString spanText(std::int64_t ms) {
    return QString::fromStdString(roundedDuration(ms));
}

QString briefSpanText(std::int64_t ms) {
    return spanText(ms).section(u' ', 0, 1);
}

RebalanceStory storyOf(const TimelineSnapshot& timeline, const Rebalance& rebalance, std::int64_t nowMs,
                       const QTimeZone& zone) {
    return {QCoreApplication::translate("RebalanceStory", "Rebalance %1").arg(rebalance.number),
            rebalance.span.toMs == kStillGoing, rebalanceRows(timeline, rebalance, nowMs, textOptionsIn(zone))};
}

QString memberText(const GroupLanes& lanes, MemberIndex member) {
    return visibleText(QString::fromStdString(ownerLabel(lanes, member)));
}

QString membersText(const GroupLanes& lanes, const std::vector<MemberIndex>& members) {
    if (members.empty()) {
        return memberText(lanes, MemberIndex::None);
    }
    QStringList names;
    for (const MemberIndex member : members) {
        names.append(memberText(lanes, member));
    }
    return names.join(QStringLiteral(", "));
}

QString partitionText(const TimelineSnapshot& timeline, const PartitionLane& lane) {
    return QString::fromStdString(laneLabel(GroupTasks(timeline), lane));
}

QString assignmentShown(const SharedAssignment& assignment, const TimelineSnapshot& timeline,
                        std::size_t maxPartitions) {
    if (!assignment) {
        return {};
    }
    // A whole range is shorter than its start and a count.
    const std::string whole = assignmentLabel(GroupTasks(timeline), assignment, 0);
    const std::string start = assignmentLabel(GroupTasks(timeline), assignment, maxPartitions);
    return QString::fromStdString(whole.size() <= start.size() ? whole : start);
}

QString assignedCountText(const Assignment& assignment, const TimelineSnapshot& timeline) {
    if (timeline.protocolType == "connect") {
        ConnectWork work;
        for (const AssignedTopic& connector : assignment) {
            std::ranges::for_each(connector.partitions, [&work](std::int32_t task) { work.add(task); });
        }
        return QString::fromStdString(work.text());
    }
    const GroupTasks tasks(timeline);
    return QString::fromStdString(counted(tasks.activeCount(assignment), tasks.noun()));
}

QString namesShown(const SharedNames& names) {
    return names ? stringListOf(*names).join(QStringLiteral(", ")) : QString();
}

}  // namespace brokerscope
