#pragma once

#include "core/groups/lag/log_probes.h"
#include "core/groups/lag/progress_verdicts.h"
#include "core/groups/timeline/timeline_snapshot.h"

namespace brokerscope {

// Who reads what in a group at one moment.
struct PartitionOwners {
    std::map<TopicAndPartition, MemberIndex> owners = {};
    std::set<std::string> topics = {};  // subscribed or assigned
    bool isKnown = false;               // the group's state is
    bool hasMembers = false;
    bool isSettled = false;  // the group is stable and all assignments are known, so the other partitions have no owner
    std::set<std::string> formerTopics = {};  // without members: those of the last one
    // Of a classic consumer group, whose leader may assign as it likes.
    std::map<MemberIndex, SharedNames> subscriptions = {};
    MemberIndex leader = MemberIndex::None;
    std::set<MemberIndex> awayMembers = {};  // static ones that have left, and keep their place
    std::int64_t rebalancingSinceMs = -1;

    bool lacksSubscription(MemberIndex member, const std::string& topic) const;  // false if it is not known
};

PartitionOwners partitionOwners(const TimelineSnapshot& timeline, std::int64_t timeMs);

// The partitions of an assignment in that group; for a streams group, those that its active tasks read.
std::vector<TopicAndPartition> assignedPartitionKeys(const TimelineSnapshot& timeline, const Assignment& assignment);

// When the group had members; from 0 if it had them before it was first seen. `aheadMs` is added to the times of the
// records from before `watchedSinceMs`.
std::vector<ActivePeriod> activePeriods(const TimelineSnapshot& timeline, std::int64_t aheadMs,
                                        std::int64_t watchedSinceMs);

// The same for the changes of owner of each partition.
std::map<TopicAndPartition, std::vector<OwnerChange>> ownerChanges(const TimelineSnapshot& timeline,
                                                                   std::int64_t aheadMs, std::int64_t watchedSinceMs);

}  // namespace brokerscope
