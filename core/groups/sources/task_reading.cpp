#include "core/groups/sources/task_reading.h"

#include "core/exchange/brokers/node_values.h"
#include "core/groups/sources/assignment_reading.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::int64_t kNoProbe = INT64_MAX;  // and 0 asks for the second generation of this rebalance

// Tasks of a named topology have the name before their numbers.
std::string subtopologyOf(const NodeRef& task) {
    constexpr std::int32_t kLastAscii = 0x7f;
    std::string name;
    for (const std::int32_t unit : integersField(task, "namedTopologyUtf16")) {
        name += unit <= kLastAscii ? static_cast<char>(unit) : '?';
    }
    return fmt::format("{}{}{}", name, name.empty() ? "" : "__", integerField(task, "subtopology", -1));
}

// ActiveTasks has one entry for each assigned partition, in the order of topic and partition.
bool readActiveTasks(const NodeRef& info, const Assignment& assigned, MemberDetails& details) {
    const std::vector<NodeRef> tasks = elementsField(info, "activeTasks");
    if (tasks.size() != partitionCount(assigned)) {
        return false;
    }
    auto task = tasks.begin();
    for (const AssignedTopic& topic : assigned) {
        for (const std::int32_t partition : topic.partitions) {
            const std::string subtopology = subtopologyOf(*task);
            if (integerField(*task++, "partition", -1) != partition ||
                details.subtopologies.try_emplace(topic.name, subtopology).first->second != subtopology) {
                details.subtopologies.clear();
                return false;
            }
        }
    }
    return true;
}

void readStreamsAssignment(const NodeRef& info, const Assignment& assigned, MemberDetails& details) {
    if (!readActiveTasks(info, assigned, details)) {
        details.taskProblem = "its active tasks do not match its partitions";
        return;
    }
    Assignment standbys;
    for (const NodeRef& task : elementsField(info, "standbyTasks")) {
        const auto partition = static_cast<std::int32_t>(integerField(task, "partition", -1));
        standbys.push_back({subtopologyOf(task), {}, TaskRole::Standby, {partition}, {}});
    }
    details.standbyTasks = normalized(std::move(standbys));
    if (const std::int64_t nextMs = integerField(info, "nextRebalanceMs", kNoProbe); nextMs > 0 && nextMs != kNoProbe) {
        details.nextProbeMs = nextMs;
    }
}

std::string unreadableUserData(ByteView userData) {
    if (userData.size() < sizeof(std::int32_t)) {
        return "its assignment has no tasks";
    }
    return fmt::format("its assignment, of version {}, cannot be decoded",
                       readInteger(FieldType::Int32, userData.data()));
}

}  // namespace

SharedMemberDetails detailsOfAssignment(const NestedStructure& assignment, const Assignment& assigned,
                                        std::string_view protocol, const NestedOpener& opener) {
    static const auto kPlain = std::make_shared<const MemberDetails>();
    const NodeRef root = NodeRef::root(assignment.tree);
    const ByteView userData = bytesField(root, "userData");
    if (userData.empty() && protocol != kStreamsAssignor) {
        return kPlain;
    }
    MemberDetails details{.hasUserData = !userData.empty()};
    if (protocol == kStreamsAssignor) {
        const auto field = root.findField("userData");
        const auto info = field ? opener.open(*field, {NodeRef(), {}, assignment.group}) : std::nullopt;
        if (info && info->tree != nullptr && !info->tree->hasErrors()) {
            readStreamsAssignment(NodeRef::root(info->tree), assigned, details);
        } else {
            details.taskProblem = unreadableUserData(userData);
        }
    }
    return std::make_shared<const MemberDetails>(std::move(details));
}

SharedMemberDetails detailsOfStreamsMember(const NodeRef& member, const SharedMemberDetails& before) {
    if (!isTold(member, "taskOffsets") && !isTold(member, "taskEndOffsets")) {
        return before;
    }
    MemberDetails details = before != nullptr ? *before : MemberDetails();
    for (const auto& [field, value] : {std::pair("taskOffsets", &RestoreProgress::offset),
                                       std::pair("taskEndOffsets", &RestoreProgress::endOffset)}) {
        if (!isTold(member, field)) {
            continue;
        }
        for (auto& [task, progress] : details.progress) {
            progress.*value = -1;
        }
        for (const NodeRef& task : elementsField(member, field)) {
            const TaskId id{textField(task, "subtopologyId").value_or(""),
                            static_cast<std::int32_t>(integerField(task, "partition", -1))};
            const std::int64_t offset = integerField(task, "offset", -1);
            details.progress[id].*value = offset == INT64_MAX ? -1 : std::max<std::int64_t>(offset, -1);
        }
    }
    std::erase_if(details.progress, [](const auto& entry) { return entry.second == RestoreProgress(); });
    return std::make_shared<const MemberDetails>(std::move(details));
}

}  // namespace brokerscope
