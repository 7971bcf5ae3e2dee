#pragma once

#include "core/storage/history/topic_answers.h"

#include <cstdint>
#include <string>
#include <vector>

namespace brokerscope {

// What the records of __consumer_offsets show of each group and partition. Times are in ms since 1970, -1 if unknown.

enum class GroupPresence : std::uint8_t {
    HasMembers,
    CommitsOnly,  // it has offsets and has never had members, as far as the records show
    Empty,
    Removed
};

struct GroupOverview {
    std::string id;
    std::int32_t partition = -1;
    GroupPresence presence = GroupPresence::Empty;
    bool isBlocked = false;  // an overdue transaction holds one of its commits
    std::size_t members = 0;
    std::uint64_t records = 0;    // of any type
    double recordsPerSecond = 0;  // the `perSecond` of its answer
    std::size_t offsets = 0;
    std::int64_t lastCommitMs = -1;
    std::int64_t lastResetMs = -1;
    std::int64_t removedMs = -1;
    std::int64_t emptyForMs = -1;        // how long it had been empty when it was removed
    std::int64_t firstRecord = -1;       // offsets in its partition
    std::int64_t lastCommitRecord = -1;  // or its last record, if it is removed or has never committed
    std::optional<OffsetRemoval> lastRemoval;
    std::uint64_t otherBackwardCommits = 0;            // records that are not part of a reset
    std::optional<BackwardCommit> lastBackwardCommit;  // of those
};

struct PartitionOverview {
    std::int32_t partition = -1;
    std::uint64_t records = 0;
    std::uint64_t bytes = 0;         // of its batches
    std::uint64_t blockedBytes = 0;  // from its oldest overdue transaction on, which the log cleaner does not pass
    std::int64_t rateSinceMs = -1;   // the first commit after its last gap in offsets
    std::string busiestGroup;        // the one with the most records
    std::int64_t ratePeriodMs = 0;   // what the rates of its groups are over, from rateSinceMs on
    PartitionCompaction compaction;
};

struct OffsetsOverview {
    std::vector<GroupOverview> groups;                                    // by id, removed ones too
    std::vector<PartitionOverview> partitions;                            // ascending; those with a batch
    std::vector<std::shared_ptr<const OffsetsTransaction>> transactions;  // the oldest first
    std::int64_t latestMs = -1;                                           // of any record
};

}  // namespace brokerscope
