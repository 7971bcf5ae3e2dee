#include "core/storage/consumer_offsets/group_record_tracker.h"

#include "core/storage/consumer_offsets/fact_slot.h"

#include <algorithm>
#include <limits>

namespace brokerscope {
namespace {

// Null: it is another fact, or was not decoded to its end.
template <class Fact>
const Fact* intactFact(const GroupFact& value) {
    const auto* held = std::get_if<std::shared_ptr<const Fact>>(&value);
    if (held == nullptr || *held == nullptr || (*held)->cut != nullptr) {
        return nullptr;
    }
    return held->get();
}

OffsetMove moveOf(const TrackedCommit& commit) {
    if (commit.offset < 0 || commit.previousOffset < 0 || commit.offset == commit.previousOffset) {
        return OffsetMove::None;
    }
    return commit.offset < commit.previousOffset ? OffsetMove::Back : OffsetMove::Forward;
}

void addDistance(std::uint64_t& sum, std::int64_t distance) {
    constexpr std::uint64_t kMaxSum = std::numeric_limits<std::int64_t>::max();
    sum = std::min(sum + static_cast<std::uint64_t>(distance), kMaxSum);
}

void addResetChange(std::vector<RecordedReset>& changes, const RecordedReset& reset) {
    if (!changes.empty() && changes.back().first == reset.first) {
        changes.back() = reset;
    } else {
        changes.push_back(reset);
    }
}

}  // namespace

GroupRecordTracker::GroupRecordTracker(bool isFromStart) : m_knowsAllMembers(isFromStart) {
    if (isFromStart) {
        m_membership = Membership::NoGroup;
    }
}

bool GroupRecordTracker::needsValue(std::int16_t recordType) {
    const FactSlot slot = factSlotOf(recordType);
    return slot == FactSlot::Classic || slot == FactSlot::Epoch;
}

void GroupRecordTracker::takeGroupRecord(const GroupRecordKey& key, bool isTombstone, const GroupFact& value,
                                         std::int64_t timestampMs) {
    const FactSlot slot = factSlotOf(key.type);
    if (!isTombstone) {
        m_emptyBeforeRemovalMs = -1;
    }
    if (isTombstone && needsValue(key.type)) {
        takeRemoval(timestampMs);
    } else if (slot == FactSlot::Classic) {
        takeClassic(value, timestampMs);
    } else if (slot == FactSlot::Epoch) {
        takeEpoch(value, timestampMs);
    } else if (!isTombstone && (slot == FactSlot::MemberMetadata || slot == FactSlot::MemberCurrent)) {
        m_members.emplace(key.member);
        noteMembers();
    } else if (slot == FactSlot::MemberMetadata && m_members.erase(std::string(key.member)) > 0 && m_members.empty()) {
        noteNoKnownMembers(timestampMs);
    }
}

void GroupRecordTracker::takeClassic(const GroupFact& value, std::int64_t timestampMs) {
    const auto* classic = intactFact<ClassicGroupFact>(value);
    m_members.clear();
    m_knowsAllMembers = classic != nullptr;
    if (classic != nullptr && !classic->members.empty()) {
        noteMembers();
    } else {
        noteNoKnownMembers(timestampMs);
    }
}

void GroupRecordTracker::takeEpoch(const GroupFact& value, std::int64_t timestampMs) {
    if (const auto* epoch = intactFact<GroupEpochFact>(value)) {
        // The hash is that of the subscribed topics, so it drops to 0 when the last member leaves.
        m_knowsAllMembers |= m_hasMetadataHash && epoch->metadataHash == 0;
        m_hasMetadataHash = epoch->metadataHash != 0;
    }
    if (m_members.empty() && m_membership != Membership::Empty) {
        noteNoKnownMembers(timestampMs);
    }
}

void GroupRecordTracker::takeRemoval(std::int64_t timestampMs) {
    m_emptyBeforeRemovalMs = -1;
    // A conversion removes the members and the group in one operation.
    if (m_membership == Membership::Empty && m_emptySinceMs >= 0 && timestampMs > m_emptySinceMs) {
        m_emptyBeforeRemovalMs = timestampMs - m_emptySinceMs;
    }
    m_members.clear();
    m_knowsAllMembers = true;
    m_hasMetadataHash = false;
    m_membership = Membership::NoGroup;
}

void GroupRecordTracker::noteMembers() {
    m_membership = Membership::HasMembers;
    ++m_joins;
}

void GroupRecordTracker::noteNoKnownMembers(std::int64_t timestampMs) {
    m_membership = m_knowsAllMembers ? Membership::Empty : Membership::Unknown;
    m_emptySinceMs = timestampMs;
}

std::int64_t GroupRecordTracker::takeCommit(const TrackedCommit& commit, std::vector<RecordedReset>& changes) {
    if (m_membership != Membership::Empty && m_membership != Membership::NoGroup) {
        return -1;
    }
    const OffsetMove move = moveOf(commit);
    const ResetRule before = m_rule;
    RecordedReset& round = m_rounds.front();
    if (m_rule.take({.timeMs = commit.timestampMs,
                     .move = move,
                     .isGroupEmpty = m_membership == Membership::Empty,
                     .isTransactional = commit.isTransactional,
                     .repeatsPartition = commit.previousRecord >= round.first.offset,
                     .joins = m_joins})) {
        std::shift_right(m_rounds.begin(), m_rounds.end(), 1);
        round = {.first = commit.place, .timestampMs = commit.timestampMs};
        for (std::size_t age = 1; age < m_rounds.size(); ++age) {
            if (before.isReset(age - 1) && !m_rule.isReset(age)) {
                m_rounds[age].isWithdrawn = true;
                addResetChange(changes, m_rounds[age]);
            }
        }
    }
    if (move == OffsetMove::Back) {
        ++round.partitionsBack;
        addDistance(round.offsetsBack, commit.previousOffset - commit.offset);
    } else if (move == OffsetMove::Forward) {
        ++round.partitionsForward;
        addDistance(round.offsetsForward, commit.offset - commit.previousOffset);
    }
    if (isInReset()) {
        addResetChange(changes, round);
    }
    return commit.isTransactional ? -1 : round.first.offset;
}

}  // namespace brokerscope
