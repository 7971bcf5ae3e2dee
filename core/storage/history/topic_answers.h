#pragma once

#include "core/storage/consumer_offsets/commit_activity.h"
#include "core/storage/consumer_offsets/recorded_reset.h"
#include "core/storage/coordinators/hanging_transactions.h"
#include "core/storage/coordinators/producer_transaction.h"
#include "core/storage/history/offset_removal.h"
#include "core/storage/history/record_sizes.h"

#include <variant>

namespace brokerscope {

// The diagnostics of an internal topic, with one struct for each kind. Times are in ms since 1970, -1 if unknown.
// core/text/records/answer_text.h words them.

// Open on a partition, and known to no coordinator.
struct HangingTransaction : ProducerTransaction {
    std::vector<std::string> transactionalIds = {};  // that the log has for the producer
    RecordPlace record = {};                         // of the last of them
};

// A transaction in __consumer_offsets that has no marker.
struct OffsetsTransaction {
    RecordPlace first;
    std::int64_t producerId = -1;
    std::int64_t startMs = -1;
    std::vector<std::string> groups = {};  // whose commits it holds
    std::uint64_t blockedBytes = 0;        // of the partition, from `first` on; 0: unknown
    std::int64_t openMs = 0;               // until now, or else until the last record of its partition
    bool isOverdue = false;                // by the limit of the verdict `blocked`
};

struct GroupCommit {
    std::string group;
    std::string topic;
    std::int32_t partition = -1;
    std::int64_t offset = -1;
    RecordPlace record;
};

struct UndecidedCommit : GroupCommit {
    std::shared_ptr<const OffsetsTransaction> transaction;  // never null
};

struct MissingTopicCommit : GroupCommit {
    std::int64_t commitMs = -1;
};

struct LargeGroup {
    std::string group;
    GroupType type = GroupType::Unknown;
    std::string state;
    std::uint64_t members = 0;
    std::uint64_t partitions = 0;  // with a committed offset
    std::uint64_t bytes = 0;       // of its state, estimated
    RecordPlace record;            // that says most about it
};

// It has committed offsets and nothing else.
struct SimpleGroup {
    std::string group;
    std::uint64_t partitions = 0;
    std::int64_t lastCommitMs = -1;
    RecordPlace record;  // of that commit
};

struct BusyGroup : CommitRate {
    std::uint64_t records = 0;  // of any type
};

struct RecordTypeSize : TypeAmount {
    std::int32_t typeId = -1;  // -1: records without a type
    bool isCompacted = false;  // false: only `all` is counted
};

struct GroupReset : RecordedReset {
    std::string group;
};

// The records of a partition after its last gap in offsets. The log does not say when the cleaner ran, only which
// records it removed.
struct PartitionCompaction {
    enum class State : std::uint8_t { Unknown, Uncompacted, Compacted };  // Unknown: gaps may have another cause

    State state = State::Unknown;
    RecordPlace first;
    std::int64_t sinceMs = -1;  // of that record
    std::uint64_t records = 0;
    std::uint64_t bytes = 0;  // of their batches
};

// RecordAmount is that of the control records.
using AnswerRow = std::variant<HangingTransaction, OpenTransaction, UndecidedCommit, LargeGroup, SimpleGroup,
                               MissingTopicCommit, BackwardCommit, BusyGroup, RecordTypeSize, RecordAmount, GroupReset,
                               OffsetRemoval, PartitionCompaction>;

// In the order of AnswerRow's alternatives.
enum class TopicQuestion : std::uint8_t {
    HangingTransactions,
    OpenTransactions,
    PendingOffsets,
    LargestGroups,
    OffsetsAlone,
    MissingTopics,
    BackwardCommits,
    BusiestGroups,
    RecordTypes,
    ControlRecords,
    Resets,
    Removals,
    Compactions
};

struct TopicAnswer {
    TopicQuestion question = TopicQuestion::RecordTypes;
    std::vector<AnswerRow> rows = {};  // of the question's struct; what matters most first
    std::uint64_t left = 0;            // further rows that are not here
    bool isKnown = true;               // false: it takes a cluster to answer (which topics there are)

    std::uint64_t count() const { return rows.size() + left; }
};

struct TopicAnswers {
    std::vector<TopicAnswer> answers;  // to those questions that the topic has; none for an ordinary one
    std::uint64_t records = 0;         // that were looked at
    std::uint64_t unread = 0;          // batches whose bytes are gone or broken
    std::string topicsCaveat = {};     // which topics could not be checked for MissingTopics; empty: all could
};

}  // namespace brokerscope
