#pragma once

#include "core/workbench/client/cluster_client.h"

namespace brokerscope {

// The offsets that the groups of a cluster have committed for one partition.
struct PartitionCommits {
    std::vector<std::pair<std::string, std::int64_t>> offsets;  // ascending by group; only those that have one
    std::int64_t logEnd = -1;                                   // read after them; -1: unknown
    std::size_t askedGroups = 0;
    std::string failure;                 // why nothing is known; empty: something is
    std::vector<std::string> omissions;  // what was left out: "2 share groups, which commit no offsets"
};

// How a committed offset relates to a record. A commit says where a group resumes, not what it has processed.
enum class CommitPosition : std::uint8_t {
    Past,
    AtRecord,  // it resumes with this one
    Before,
    BeyondLog  // the commit is of a log that was truncated or recreated, and says nothing about this one
};
CommitPosition commitPosition(std::int64_t committed, std::int64_t record, std::int64_t logEnd);

inline constexpr std::size_t kMaxGroupsOfPartition = 10'000;

// Lists the groups, and asks each for that partition alone. Brokers omit the groups that the user may not describe
// without a sign. `topicId` is that of the records in question, or zero. Blocks.
PartitionCommits readPartitionCommits(const ClusterClient& client, const PartitionKey& partition, const Uuid& topicId,
                                      std::size_t maxGroups = kMaxGroupsOfPartition);

}  // namespace brokerscope
