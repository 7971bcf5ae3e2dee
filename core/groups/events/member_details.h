#pragma once

#include "core/groups/events/group_event.h"

#include <compare>

namespace brokerscope {

// A task of a Kafka Streams application.
struct TaskId {
    std::string subtopology;
    std::int32_t partition = -1;

    auto operator<=>(const TaskId&) const = default;
    std::string toString() const { return subtopology + '_' + std::to_string(partition); }  // "1_2"
};

// The sums of a task's changelog offsets, as a member reports them (KIP-1071). -1: not reported.
struct RestoreProgress {
    std::int64_t offset = -1;
    std::int64_t endOffset = -1;

    bool operator==(const RestoreProgress&) const = default;
    bool isBehind() const { return offset >= 0 && offset < endOffset; }
};

// What only some kinds of member have. A newer value replaces the whole of an older one.
struct MemberDetails {
    std::map<TaskId, RestoreProgress> progress = {};

    // From the user data of a classic assignment.
    bool hasUserData = false;
    Assignment standbyTasks = {};                                        // warm-ups look the same
    std::map<std::string, std::string, std::less<>> subtopologies = {};  // by the topics of its active tasks
    std::int64_t nextProbeMs = -1;  // since 1970, by the leader's clock; -1: none is scheduled
    std::string taskProblem = {};   // why the tasks of a Streams member are not known
    std::int64_t delayMs = 0;       // Connect: for so long the work of lost workers stays unassigned; not saved

    bool operator==(const MemberDetails&) const = default;
};

}  // namespace brokerscope
