#pragma once

#include "core/groups/timeline_snapshot.h"
#include "core/lag/detail/log_probes.h"

namespace brokerscope {

// Who reads what in a group at one moment.
struct PartitionOwners {
    std::map<TopicAndPartition, MemberIndex> owners = {};
    std::set<std::string> topics = {};  // subscribed or assigned
    bool isKnown = false;               // the group's state is
    bool hasMembers = false;
    bool isSettled = false;  // the group is stable and all assignments are known, so the other partitions have no owner
    std::int64_t activeSinceMs = 0;  // since when it has had members without a break; 0: for longer than is known
};

PartitionOwners partitionOwners(const TimelineSnapshot& timeline, std::int64_t timeMs);

// The partitions of an assignment in that group; for a streams group, those that its active tasks read.
std::vector<TopicAndPartition> assignedPartitionKeys(const TimelineSnapshot& timeline, const Assignment& assignment);

}  // namespace brokerscope
