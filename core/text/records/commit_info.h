#pragma once

#include "core/storage/consumer_offsets/group_record.h"
#include "core/storage/consumer_offsets/group_record_tracker.h"

#include <map>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

namespace brokerscope {

// What happened in one record of an internal topic.
struct RecordInfo {
    std::string text;               // peers' text is not escaped; it has no secrets
    std::string markerGroup;        // of a marker whose transaction has offsets of exactly one group
    std::string memberNames;        // SeenMembers::namesInLastRecord
    bool isOrdinaryCommit = false;  // outside a transaction, and not known to go backwards
    bool isBackwardCommit = false;
    std::int64_t roundOffset = -1;  // of a commit, as GroupRecordTracker::takeCommit() returns it
};

// Describes the offset commits and markers of one partition of __consumer_offsets, without building trees. It must get
// the records in order, and noteGapBefore() at each gap. Not thread safe.
class CommitInfo {
public:
    // `isFromStart`: the partition has no earlier records, or compaction has removed them.
    explicit CommitInfo(bool isFromStart = false) : m_isFromStart(isFromStart) {}
    CommitInfo(CommitInfo&&) = default;
    CommitInfo& operator=(CommitInfo&&) = default;
    CommitInfo(const CommitInfo&) = delete;
    CommitInfo& operator=(const CommitInfo&) = delete;
    ~CommitInfo() = default;

    // Records before that offset are missing. Earlier offsets are shown only in a reset, which a quiet group's last
    // commit often precedes by a compaction.
    void noteGapBefore(std::int64_t offset) { m_consecutiveFrom = offset; }
    // Both fill an empty `info`: "orders-4: 18188 → 18207". A commit adds the resets that it changes.
    void describeCommit(const GroupRecord& record, RecordInfo& info, std::vector<RecordedReset>& resets);
    void describeMarker(std::int64_t producerId, bool isCommit, std::int64_t offset, RecordInfo& info);
    // Any other record of a group. It adds to the text of a group's tombstone how long the group had been empty.
    void takeGroupRecord(const GroupRecord& record, const GroupFact& value, RecordInfo& info);
    // The approximate bytes of memory in use.
    std::size_t footprint() const { return m_footprint; }

private:
    struct Commit {
        std::optional<std::int64_t> offset;  // nothing: unknown or deleted
        std::int64_t recordOffset = -1;
    };
    using PartitionCommits = std::map<std::int32_t, Commit>;
    struct Transaction {
        std::map<Commit*, Commit> commits;  // by the entry of m_commits that each would replace
        std::size_t footprint = 0;
        std::string group;  // empty: several
        std::int64_t lastRecord = -1;
        std::int64_t previousMarker = -1;
    };

    Transaction& transactionOf(std::int64_t producerId);
    GroupRecordTracker& trackerOf(std::string_view group);
    PartitionCommits& commitsOf(std::string_view group, std::string_view topic);
    void addPending(const GroupRecord& record, Commit& current, const Commit& pending, std::size_t footprint);

    bool m_isFromStart;
    std::int64_t m_consecutiveFrom = 0;                                 // the first record after the last gap
    std::map<std::string, GroupRecordTracker, std::less<>> m_trackers;  // by group
    std::unordered_map<std::string, PartitionCommits> m_commits;        // by group and topic
    std::unordered_map<std::int64_t, Transaction> m_transactions;       // by producer
    // Consecutive commits are mostly of one group and topic.
    std::string m_lastGroup;
    std::string m_lastTopic;
    PartitionCommits* m_lastCommits = nullptr;
    GroupRecordTracker* m_lastTracker = nullptr;
    std::size_t m_footprint = 0;
};

}  // namespace brokerscope
