#pragma once

#include "core/groups/events/member_details.h"
#include "core/groups/timeline/timeline_snapshot.h"

namespace brokerscope {

// Names the work of a Kafka Streams group by task, with either protocol. The classic one assigns partitions, and its
// timeline keeps them: the topology says which task reads each. For any other group there are no tasks. A value.
class GroupTasks {
public:
    GroupTasks(GroupType type, SharedTopology topology) : m_type(type), m_topology(std::move(topology)) {}
    explicit GroupTasks(const TimelineSnapshot& timeline) : GroupTasks(timeline.type, timeline.topology) {}

    bool hasTasks() const;
    std::string_view noun() const { return hasTasks() ? "task" : "partition"; }

    // Nothing: no known task reads it.
    std::optional<TaskId> ofPartition(std::string_view topic, std::int32_t partition) const;
    std::optional<TaskId> ofLane(const PartitionLane& lane) const;
    std::vector<std::string> inputsOf(const TaskId& task) const;  // "orders-2"
    // By subtopology. Nothing: the tasks of some of its partitions are not known.
    std::optional<Assignment> ofAssignment(const Assignment& assignment) const;
    // Its active tasks, or else its partitions.
    std::size_t activeCount(const Assignment& assignment) const;

private:
    GroupType m_type;
    SharedTopology m_topology;
};

// The positions of the lanes that stand for the group's work, ascending: one for each task, or else all.
std::vector<std::uint32_t> primaryLanes(const TimelineSnapshot& timeline);
// The positions of each task's lanes in any role, its primary lane first.
std::map<TaskId, std::vector<std::uint32_t>> lanesOfTasks(const TimelineSnapshot& timeline);

// `topology`, which may be null, with what a classic member's assignment adds to it.
SharedTopology topologyWith(const SharedTopology& topology, const MemberDetails* details);
// A classic member's partitions with the standby tasks of its details.
SharedAssignment withStandbyTasks(const SharedAssignment& assigned, const MemberDetails* details);

// What a member last reported of a task that it has in any role.
RestoreProgress progressOf(const MemberLane& member, const TaskId& task);
// "9,737 of 15,053"; empty: not reported.
std::string progressText(const RestoreProgress& progress);

// When the next probing rebalance of a classic Streams group is due, in ms since 1970; -1: none is.
std::int64_t nextProbeMs(const TimelineSnapshot& timeline);
// Why a Streams group is shown by partition, as a message; empty: it is not.
std::string taskProblem(const TimelineSnapshot& timeline);

}  // namespace brokerscope
