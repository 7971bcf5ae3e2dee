#pragma once

#include "core/storage/consumer_offsets/group_fact.h"
#include "core/storage/consumer_offsets/recorded_reset.h"
#include "core/storage/consumer_offsets/reset_rule.h"

#include <optional>
#include <set>
#include <string>
#include <vector>

namespace brokerscope {

// The record of one committed offset.
struct TrackedCommit {
    RecordPlace place;
    std::int64_t timestampMs = -1;
    std::int64_t offset = -1;
    bool isTransactional = false;
    std::int64_t previousOffset = -1;  // that was in force; negative: none is known
    std::int64_t previousRecord = -1;  // the offset of the record that had set it
};

// Follows the records of one group, in the order of their offsets: whether it has members, which commits are resets,
// and how long it was empty before its removal. Records that compaction has removed do not mislead it. A value whose
// memory is proportional to the members.
class GroupRecordTracker {
public:
    // `isFromStart`: the partition is read from its start. Otherwise the members are unknown until a record shows them
    // all.
    // Until then, none of the group's commits is a reset.
    explicit GroupRecordTracker(bool isFromStart);

    // Whether takeGroupRecord() uses the value of that record type, so that others need not be decoded.
    static bool needsValue(std::int16_t recordType);
    // Any record but those of offsets. `value` is monostate if it was not decoded.
    void takeGroupRecord(const GroupRecordKey& key, bool isTombstone, const GroupFact& value, std::int64_t timestampMs);
    // Adds to `changes` the resets that the commit starts, extends or withdraws. Returns the record offset at which the
    // commit's round begins, which is RecordedReset::first if that round is or becomes a reset; -1: it cannot.
    std::int64_t takeCommit(const TrackedCommit& commit, std::vector<RecordedReset>& changes);

    // Whether the latest round is a reset so far.
    bool isInReset() const { return m_rule.isReset(0); }
    // How long the group had been empty, if the latest of its own records was its tombstone. -1: it was not, or
    // unknown.
    std::int64_t emptyBeforeRemovalMs() const { return m_emptyBeforeRemovalMs; }
    std::size_t memberCount() const { return m_members.size(); }  // of the protocols with a record for each member

private:
    enum class Membership : std::uint8_t { Unknown, NoGroup, Empty, HasMembers };

    void takeClassic(const GroupFact& value, std::int64_t timestampMs);
    void takeEpoch(const GroupFact& value, std::int64_t timestampMs);
    void takeRemoval(std::int64_t timestampMs);
    void noteMembers();
    void noteNoKnownMembers(std::int64_t timestampMs);

    Membership m_membership = Membership::Unknown;
    bool m_knowsAllMembers;
    bool m_hasMetadataHash = false;
    std::set<std::string, std::less<>> m_members;
    std::uint64_t m_joins = 0;
    std::int64_t m_emptySinceMs = -1;
    std::int64_t m_emptyBeforeRemovalMs = -1;
    ResetRule m_rule;
    std::array<RecordedReset, ResetRule::kOpenRounds> m_rounds;  // by age
};

}  // namespace brokerscope
