#pragma once

#include "core/internal_topics/group_record.h"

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
    bool isOrdinaryCommit = false;  // outside a transaction, and not known to go backwards
    bool isBackwardCommit = false;
};

// Describes the offset commits and markers of one partition of __consumer_offsets, without building trees. It must get
// consecutive records. Not thread safe.
class CommitInfo {
public:
    // `isFromStart`: the partition has no earlier records, so that every transaction is seen whole.
    explicit CommitInfo(bool isFromStart = false) : m_isFromStart(isFromStart) {}

    // Both fill an empty `info`: "orders-4: 18188 → 18207".
    void describeCommit(const GroupRecord& record, RecordInfo& info);
    void describeMarker(std::int64_t producerId, bool isCommit, RecordInfo& info);
    // The approximate bytes of memory in use.
    std::size_t footprint() const { return m_footprint; }

private:
    struct Commit {
        std::optional<std::int64_t> offset;  // nothing: unknown or deleted
        std::int64_t recordOffset = -1;
    };
    struct Transaction {
        std::map<std::string, Commit> commits;
        std::string group;  // empty: several
        bool followsMarker = false;
    };

    Transaction& transactionOf(std::int64_t producerId);
    void addPending(const GroupRecord& record, const Commit& commit);

    bool m_isFromStart;
    std::unordered_map<std::string, Commit> m_commits;             // by group, topic and partition
    std::unordered_map<std::int64_t, Transaction> m_transactions;  // by producer
    std::string m_key;                                             // of the current record
    std::size_t m_footprint = 0;
};

}  // namespace brokerscope
