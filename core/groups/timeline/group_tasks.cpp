#include "core/groups/timeline/group_tasks.h"

#include "core/groups/timeline/group_moment.h"
#include "core/groups/timeline/member_names.h"

#include <fmt/format.h>

namespace brokerscope {

bool GroupTasks::hasTasks() const {
    return m_type == GroupType::Streams || (m_type == GroupType::Classic && m_topology != nullptr);
}

std::optional<TaskId> GroupTasks::ofPartition(std::string_view topic, std::int32_t partition) const {
    if (!hasTasks() || m_topology == nullptr) {
        return std::nullopt;
    }
    const auto reader = m_topology->find(topic);
    return reader != m_topology->end() ? std::optional(TaskId{reader->second, partition}) : std::nullopt;
}

std::optional<TaskId> GroupTasks::ofLane(const PartitionLane& lane) const {
    return lane.isTask ? TaskId{lane.topic, lane.partition} : ofPartition(lane.topic, lane.partition);
}

std::vector<std::string> GroupTasks::inputsOf(const TaskId& task) const {
    std::vector<std::string> inputs;
    if (m_topology == nullptr) {
        return inputs;
    }
    for (const auto& [topic, reader] : *m_topology) {
        if (reader == task.subtopology) {
            inputs.push_back(fmt::format("{}-{}", topic, task.partition));
        }
    }
    return inputs;
}

std::optional<Assignment> GroupTasks::ofAssignment(const Assignment& assignment) const {
    if (!hasTasks()) {
        return std::nullopt;
    }
    Assignment tasks = assignment;
    for (AssignedTopic& topic : tasks) {
        if (topic.role != TaskRole::Active || (m_type == GroupType::Streams && topic.id.isZero())) {
            continue;
        }
        const auto task = ofPartition(topic.name, 0);
        if (!task) {
            return std::nullopt;
        }
        topic = {task->subtopology, {}, topic.role, std::move(topic.partitions), {}};
    }
    return normalized(std::move(tasks));
}

std::size_t GroupTasks::activeCount(const Assignment& assignment) const {
    const std::optional<Assignment> tasks = ofAssignment(assignment);
    std::size_t count = 0;
    for (const AssignedTopic& topic : tasks ? *tasks : assignment) {
        count += topic.role == TaskRole::Active ? topic.partitions.size() : 0;
    }
    return count;
}

// An active lane is preferred, and of those the one that was owned last.
std::map<TaskId, std::vector<std::uint32_t>> lanesOfTasks(const TimelineSnapshot& timeline) {
    const GroupTasks tasks(timeline);
    const auto& lanes = timeline.lanes.partitions;
    const auto rank = [&lanes](std::uint32_t at) {
        const PartitionLane& lane = lanes[at];
        return std::pair(lane.role == TaskRole::Active, lane.intervals.empty() ? -1 : lane.intervals.back().span.toMs);
    };
    std::map<TaskId, std::vector<std::uint32_t>> all;
    for (std::uint32_t at = 0; tasks.hasTasks() && at < lanes.size(); ++at) {
        if (const auto task = tasks.ofLane(lanes[at])) {
            std::vector<std::uint32_t>& own = all[*task];
            own.insert(!own.empty() && rank(at) > rank(own.front()) ? own.begin() : own.end(), at);
        }
    }
    return all;
}

std::vector<std::uint32_t> primaryLanes(const TimelineSnapshot& timeline) {
    const GroupTasks tasks(timeline);
    std::vector<std::uint32_t> primary;
    for (std::uint32_t at = 0; at < timeline.lanes.partitions.size(); ++at) {
        if (!tasks.ofLane(timeline.lanes.partitions[at])) {
            primary.push_back(at);
        }
    }
    for (const auto& [task, lanes] : lanesOfTasks(timeline)) {
        primary.push_back(lanes.front());
    }
    std::ranges::sort(primary);
    return primary;
}

SharedTopology topologyWith(const SharedTopology& topology, const MemberDetails* details) {
    if (details == nullptr || details->subtopologies.empty() ||
        (topology != nullptr && std::ranges::includes(*topology, details->subtopologies))) {
        return topology;
    }
    auto merged = details->subtopologies;
    if (topology != nullptr) {
        merged.insert(topology->begin(), topology->end());
    }
    return std::make_shared<const decltype(merged)>(std::move(merged));
}

SharedAssignment withStandbyTasks(const SharedAssignment& assigned, const MemberDetails* details) {
    if (assigned == nullptr || details == nullptr || details->standbyTasks.empty()) {
        return assigned;
    }
    Assignment all = *assigned;
    all.insert(all.end(), details->standbyTasks.begin(), details->standbyTasks.end());
    return std::make_shared<const Assignment>(normalized(std::move(all)));
}

RestoreProgress progressOf(const MemberLane& member, const TaskId& task) {
    if (member.details == nullptr) {
        return {};
    }
    const auto found = member.details->progress.find(task);
    return found != member.details->progress.end() ? found->second : RestoreProgress();
}

std::string progressText(const RestoreProgress& progress) {
    if (progress.offset < 0 || progress.endOffset < 0) {
        return {};
    }
    // The end offset is that of the last record, and the other that of the next one.
    return fmt::format("{} of {}", fmt::group_digits(std::min(progress.offset, progress.endOffset)),
                       fmt::group_digits(progress.endOffset));
}

std::int64_t nextProbeMs(const TimelineSnapshot& timeline) {
    if (timeline.type != GroupType::Classic || timeline.topology == nullptr ||
        (!timeline.rebalances.empty() && timeline.rebalances.back().span.toMs == kStillGoing)) {
        return -1;
    }
    for (const MemberAt& at : membersAt(timeline, timeline.lastMs)) {
        const SharedMemberDetails& details = timeline.lanes.members[static_cast<std::size_t>(at.member)].details;
        if (details != nullptr && details->nextProbeMs > 0) {
            return details->nextProbeMs;
        }
    }
    return -1;
}

std::string taskProblem(const TimelineSnapshot& timeline) {
    for (const MemberAt& at : membersAt(timeline, timeline.lastMs)) {
        const SharedMemberDetails& details = timeline.lanes.members[static_cast<std::size_t>(at.member)].details;
        if (details != nullptr && !details->taskProblem.empty()) {
            return fmt::format("The tasks of {} are not known: {}", shortMemberName(timeline.lanes, at.member),
                               details->taskProblem);
        }
    }
    return {};
}

}  // namespace brokerscope
