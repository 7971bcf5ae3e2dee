#include "ui/pages/groups/timeline/lane_names.h"

#include "core/text/groups/group_situation.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/groups/timeline/folded_rows.h"
#include "ui/pages/groups/timeline/member_rows.h"
#include "ui/pages/groups/timeline/timeline_lanes.h"
#include "ui/pages/groups/timeline/timeline_scene.h"

#include <QCoreApplication>
#include <QFontMetrics>

namespace brokerscope {
namespace {

QString membersHeading(const TimelineSnapshot& timeline) {
    const GroupLanes& lanes = timeline.lanes;
    if (lanes.members.empty() && !lanes.marks.empty() && lanes.marks.back().partitions != nullptr &&
        !lanes.states.empty() && lanes.states.back().state == "Empty") {
        return QCoreApplication::translate("Timeline", "Members: none; the group only commits offsets");
    }
    const auto gone = std::ranges::count_if(lanes.members, [&](const auto& lane) { return hasLeft(lane, timeline); });
    const auto active = static_cast<std::ptrdiff_t>(lanes.members.size()) - gone;
    return gone == 0 ? QCoreApplication::translate("Timeline", "Members: %1").arg(active)
                     : QCoreApplication::translate("Timeline", "Members: %1 active, %2 former").arg(active).arg(gone);
}

QString partitionsHeading(const TimelineScene& scene) {
    if (scene.lanes.timeline()->protocolType == "connect") {
        return QCoreApplication::translate("Timeline", "Connectors and tasks: %1")
            .arg(scene.layout.partitions().size());
    }
    return (GroupTasks(*scene.lanes.timeline()).hasTasks() ? QCoreApplication::translate("Timeline", "Tasks: %1")
                                                           : QCoreApplication::translate("Timeline", "Partitions: %1"))
        .arg(scene.layout.partitions().size());
}

// Below its fold, a member needs only the rest of its name.
QString memberRowName(LaneRow row, const TimelineScene& scene) {
    const QString& name = scene.lanes.memberName(MemberIndex{row.index});
    const QString stem = scene.folded != nullptr ? scene.folded->nameOf(row, scene.zone) + u'-' : QString();
    return name.size() > stem.size() && name.startsWith(stem) ? name.mid(stem.size()) : name;
}

}  // namespace

LaneName laneNameParts(LaneRow row, const TimelineScene& scene) {
    const GroupLanes& lanes = scene.lanes.timeline()->lanes;
    switch (row.kind) {
        case LaneKind::State:
            return {QCoreApplication::translate("Timeline", "State"), {}, true};
        case LaneKind::Fold:
        case LaneKind::Topic:
            return {scene.folded->nameOf(row, scene.zone), {}, false};
        case LaneKind::MembersHeading:
            if (!scene.namePrefix.empty()) {
                const QString prefix = visibleText(QString::fromStdString(std::string(scene.namePrefix)));
                return {QCoreApplication::translate("Timeline", "Members: %1…").arg(prefix), {}, false};
            }
            return {membersHeading(*scene.lanes.timeline()), {}, false};
        case LaneKind::PartitionsHeading:
            return {partitionsHeading(scene), {}, false};
        case LaneKind::Member: {
            const MemberLane& lane = lanes.members[row.index];
            QString beside = QString::fromStdString(lane.host).section(u'/', lane.host.starts_with('/') ? 1 : 0);
            if (isStillClassic(*scene.lanes.timeline(), lane)) {
                beside = QCoreApplication::translate("Timeline", "classic");
            }
            return {memberRowName(row, scene), visibleText(beside), hasLeft(lane, *scene.lanes.timeline())};
        }
        case LaneKind::Partition:
            break;
    }
    const PartitionLane& lane = lanes.partitions[row.index];
    return {scene.words.partition ? scene.words.partition(lane) : QString::number(lane.partition), {}, false};
}

}  // namespace brokerscope
