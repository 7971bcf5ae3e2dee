#pragma once

#include "core/groups/sources/member_data.h"
#include "core/storage/consumer_offsets/group_state_replay.h"
#include "core/storage/history/record_phrase.h"
#include "core/storage/state/state_object.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// A member of a group that a partition is assigned to, by the record that says so.
struct PartitionHolder {
    std::string memberId;
    std::optional<std::string> instanceId;
    std::string clientId;
    std::string clientHost;  // without the slash that Java writes before an address
    RecordPlace from;

    bool operator==(const PartitionHolder&) const = default;
};

struct HeldPartition {
    std::string topic;
    std::int32_t partition = -1;

    bool operator==(const HeldPartition&) const = default;
};
// "orders-3", as facts of a group call it; nothing: no number stands behind the last dash.
std::optional<HeldPartition> heldPartition(std::string_view name);

// As the group's commit of the partition has it; zero: there is none, or it is of a version without ids.
Uuid committedTopicId(const GroupStateReplay& replay, const GroupState& group, const HeldPartition& partition);

// Who has a partition by the records of its group: in a classic group by the assignment that the leader gave, in the
// others by what the member reached, in the order of their ids. Several in share groups, and where records of compacted
// logs are older than others. Ids of topics are told apart by that of the group's commit of the partition, else by
// `nameOf`. Of streams groups it is the active task of the subtopology that reads the topic,
// by the topology's record. Empty where the records of the members were not read.
std::vector<PartitionHolder> holdersOf(const GroupStateReplay& replay, const GroupState& group,
                                       const HeldPartition& partition, const MemberData& data,
                                       const TopicNameOf& nameOf = {});
// The same as a fact of the group's object: {"owners", "orders-3"}, whose value lists member, client and host. Nothing
// where there is none.
std::optional<StateFact> ownersFact(const std::vector<PartitionHolder>& holders, const HeldPartition& partition);

}  // namespace brokerscope
