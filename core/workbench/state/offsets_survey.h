#pragma once

#include "core/investigation/topic_files/topic_state_fold.h"
#include "core/storage/consumer_offsets/commit_activity.h"
#include "core/storage/consumer_offsets/group_record_tracker.h"
#include "core/workbench/state/answer_options.h"
#include "core/workbench/state/offsets_overview.h"

#include <map>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

namespace brokerscope {

class GroupStateReplay;

// Collects what the state of __consumer_offsets does not keep, while a TopicStateFold folds it: the records of each
// group, its resets and removal, where transactions begin, and the last gap. Memory is proportional to the groups. Not
// thread safe.
class OffsetsSurvey {
public:
    static constexpr std::size_t kMaxResetsOfGroup = 100;  // the latest

    // Before the fold takes the entry.
    void beginBatch(const TopicEntry& entry, const TopicStateFold& fold);
    void takeRecord(std::int32_t partition, const RecordView& view, const BatchContext& batch);
    void takeOperation(const GroupOperation& operation);
    void forget(std::int32_t partition) { m_partitions.erase(partition); }

    // Once the fold is finished.
    OffsetsOverview overview(const TopicStateFold& fold, const CommitActivity& activity,
                             const AnswerOptions& options) const;
    std::vector<GroupReset> resets() const;  // the latest first
    // Of these groups; empty: of all.
    std::uint64_t droppedResets(const std::set<std::string>& groups) const;

private:
    struct Group {
        GroupRecordTracker tracker;
        std::uint64_t records = 0;
        std::int64_t removedMs = -1;  // of the tombstone that left nothing of it
        std::vector<RecordedReset> resets = {};
        std::uint64_t droppedResets = 0;
        std::uint64_t droppedPartitionsBack = 0;  // of those
        std::int64_t firstRecord = -1;
        std::int64_t lastRecord = -1;
        std::int64_t lastCommitRecord = -1;
        std::optional<OffsetRemoval> lastRemoval = {};
        std::optional<BackwardCommit> lastBackwardCommit = {};  // outside a reset
    };
    struct TransactionStart {
        std::int64_t timestampMs = -1;
        std::optional<std::uint64_t> bytesBefore;
    };
    struct Partition {
        bool isFromStart = false;
        bool isInSegments = false;
        bool hasGap = false;
        std::int64_t lastOffset = -1;
        PartitionCompaction tail;  // without state and bytes
        std::uint64_t bytesBeforeTail = 0;
        std::int64_t latestMs = -1;
        std::optional<std::uint64_t> bytesBeforeBatch;  // nothing: beginBatch() is not called
        std::map<std::string, Group, std::less<>> groups;
        std::unordered_map<std::int64_t, TransactionStart> transactions;  // by producer
    };

    void takeCommit(Group& group, const GroupOperation& operation, const GroupStateChange& change);
    static void noteBackwardCommit(Group& group, const GroupOperation& operation, const GroupStateChange& change);
    static PartitionCompaction compactionOf(const Partition& partition, const TopicStateFold& fold, bool isOfCluster);
    static void addGroups(const Partition& partition, const GroupStateReplay& replay, const CommitActivity& activity,
                          const AnswerOptions& options, OffsetsOverview& overview);
    static void addTransactions(const Partition& partition, const GroupStateReplay& replay, std::int64_t nowMs,
                                OffsetsOverview& overview);

    std::map<std::int32_t, Partition> m_partitions;
    std::vector<RecordedReset> m_changes;  // reused
};

}  // namespace brokerscope
