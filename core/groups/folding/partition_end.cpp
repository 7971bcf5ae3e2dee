#include "core/groups/folding/partition_end.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

// A look tells that something happened since the look before. Between two looks that evens out, and the length is an
// estimate. Beside a moment that is known it does not: it lasted at least from the latest that the first may have been
// to the earliest of the second.
void boundByLooks(MovedPartition& moved, const PartitionCell& cell, const Said& taken) {
    const bool isReleaseLooked = cell.released.evidence.source == EventSource::Describe;
    const bool isTakingLooked = taken.evidence.source == EventSource::Describe;
    if (moved.from == MemberIndex::None || (!isReleaseLooked && !isTakingLooked)) {
        return;
    }
    moved.certainty = Certainty::Inferred;
    if (isReleaseLooked != isTakingLooked) {
        moved.atLeastMs =
            isTakingLooked ? std::max<std::int64_t>(taken.earliestMs - cell.unownedSinceMs, 0) : moved.unownedMs;
        moved.unownedMs = -1;
    }
}

// Two records of one millisecond: it was let go and taken, and was nobody's for less than their clock tells.
bool isHandedOver(const Said& released, const Said& taken) {
    return released.evidence.source == EventSource::Offsets && taken.evidence.source == EventSource::Offsets &&
           released.timeMs == taken.timeMs && released.certainty == Certainty::Observed;
}

}  // namespace

void PartitionEnd::endPartition(PartitionIndex index) {
    settleOwners(index);
    tellOwners(index);
}

void PartitionEnd::doubtOwners() {
    GroupCell& group = m_state.group;
    const bool isUnseen = group.now.mode == "eager" && group.open.lastJoinMs < 0 &&
                          group.stateTold.evidence.source == EventSource::Describe &&
                          isClassicRebalancing(group.now.state);
    if (std::exchange(group.isRevokingUnseen, isUnseen) == isUnseen) {
        return;
    }
    for (std::uint32_t index = 0; index < m_state.partitions.size(); ++index) {
        if (!m_state.partitions[index].owners.empty()) {
            m_state.touch(PartitionIndex{index});
        }
    }
}

// Who gets a partition that another was last seen with: either the other's release was not seen, or a rule is broken.
void PartitionEnd::settleOwners(PartitionIndex index) {
    PartitionCell& cell = m_state.partition(index);
    if (cell.owners.size() < 2 || m_state.group.type == GroupType::Share ||
        m_state.lane(index).role != TaskRole::Active) {
        return;
    }
    const auto isNew = [this](const PartitionOwner& owner) { return owner.said.timeMs == m_state.momentMs; };
    const auto newest = std::ranges::find_if(cell.owners, isNew);
    if (newest == cell.owners.end()) {
        return;
    }
    const PartitionOwner gainer = *newest;
    const MemberCell& to = m_state.member(gainer.member);
    std::erase_if(cell.owners, [&](const PartitionOwner& owner) {
        if (owner.member == gainer.member) {
            return false;
        }
        const MemberCell& from = m_state.member(owner.member);
        const bool isOneSource = isSameSource(from.assignment.evidence, to.assignment.evidence);
        const bool isRestated = from.assignment.timeMs == m_state.momentMs;
        // Without epochs nobody can tell which of the two is the past.
        const bool isNoPast = from.now.epoch >= 0 && from.now.epoch >= to.now.epoch;
        if (isOneSource && !to.assignment.evidence.line && (isRestated || isNoPast)) {
            checkOwners(index, owner, gainer);
            return false;
        }
        cell.released = to.assignment;
        cell.released.certainty = Certainty::Inferred;
        return true;
    });
}

void PartitionEnd::checkOwners(PartitionIndex index, const PartitionOwner& left, const PartitionOwner& right) {
    const auto ownerText = [this](const PartitionOwner& owner) {
        return fmt::format("{} at epoch {}{}", m_state.memberName(owner.member), m_state.member(owner.member).now.epoch,
                           owner.isPending ? " (not revoked yet)" : "");
    };
    m_state.violate(
        {GroupRule::OneOwner,
         0,
         index,
         left.member,
         right.member,
         fmt::format("{}: {} and {}", m_state.partitionName(index), ownerText(left), ownerText(right)),
         {m_state.member(left.member).assignment.evidence, m_state.member(right.member).assignment.evidence}});
}

// Whether anybody is to have the partition, as far as that is known.
bool PartitionEnd::isGiven(PartitionIndex index, const PartitionCell& cell) const {
    if (m_state.group.log.hasUnknownOwners) {
        return false;
    }
    if (cell.next != MemberIndex::None || m_state.present.empty() || m_state.group.open.isOpen) {
        return true;
    }
    const GroupCell& group = m_state.group;
    if (group.pending.delayMs > 0 && !m_state.present.contains(cell.lastOwner)) {
        return true;  // Connect waits for that worker to return
    }
    if (!m_state.isClassic()) {
        return !group.hasTargets || group.now.assignmentEpoch < group.now.epoch;
    }
    const std::string& topic = m_state.lanes.partitions[static_cast<std::size_t>(index)].topic;
    return std::ranges::any_of(m_state.present, [&](MemberIndex member) {
        const MemberStatus& now = m_state.members[static_cast<std::size_t>(member)].now;
        return !now.topics || std::ranges::binary_search(*now.topics, topic);
    });
}

void PartitionEnd::tellOwners(PartitionIndex index) {
    PartitionCell& cell = m_state.partition(index);
    const bool isActive = m_state.lane(index).role == TaskRole::Active;
    const std::int64_t nowMs = m_state.momentMs;
    std::vector<OwnershipInterval> wanted;
    for (const PartitionOwner& owner : cell.owners) {
        const MemberIndex next = cell.next == owner.member ? MemberIndex::None : cell.next;
        LaneSpan span = spanFrom(owner.said, nowMs);
        span.certainty = m_state.group.isRevokingUnseen ? Certainty::Inferred : span.certainty;
        wanted.push_back({span, owner.isPending ? Ownership::PendingRevocation : Ownership::Owned, owner.member, next,
                          owner.said.evidence});
    }
    if (!cell.owners.empty()) {
        const bool isStill = std::ranges::any_of(
            cell.owners, [&](const PartitionOwner& owner) { return owner.member == cell.lastOwner; });
        const MemberIndex owner = cell.owners.back().said.timeMs >= cell.owners.front().said.timeMs
                                      ? cell.owners.back().member
                                      : cell.owners.front().member;
        const bool isReplaced = cell.unownedSinceMs < 0 && m_state.isSameOwner(cell.lastOwner, owner);
        if (isActive && (!isStill || cell.unownedSinceMs >= 0) && !isReplaced) {
            if (cell.unownedSinceMs < 0 && cell.lastOwner != MemberIndex::None && !m_state.isClassic() &&
                cell.released.timeMs == nowMs && isHandedOver(cell.released, m_state.member(owner).assignment)) {
                cell.unownedSinceMs = nowMs;
            }
            const bool isMeasured = cell.unownedSinceMs >= 0 && !m_state.isBlindWithin(cell.unownedSinceMs, nowMs);
            const bool isDirect = !isMeasured && cell.lastOwner != MemberIndex::None;
            MovedPartition moved{index, cell.lastOwner, owner, isMeasured ? nowMs - cell.unownedSinceMs : -1,
                                 isDirect ? Certainty::Inferred : cell.released.certainty};
            if (isMeasured) {
                boundByLooks(moved, cell, m_state.member(owner).assignment);
            }
            m_tracker.taken(moved);
        }
        cell.lastOwner = isStill ? cell.lastOwner : owner;
        cell.unownedSinceMs = -1;
        cell.isTopicGone = cell.isTopicGone && isStill;  // its owner has not noticed the deletion yet
    } else if (isActive && (cell.lastOwner != MemberIndex::None || cell.next != MemberIndex::None) &&
               !cell.isTopicGone && isGiven(index, cell)) {
        if (cell.unownedSinceMs < 0) {
            cell.unownedSinceMs = nowMs;
            if (cell.released.timeMs < 0) {
                cell.released = m_state.member(cell.next).targetTold;
            }
            m_tracker.released(index, cell.lastOwner, cell.released.certainty);
        }
        LaneSpan span = spanFrom(cell.released, nowMs);
        wanted.push_back({span, Ownership::Unowned, MemberIndex::None, cell.next, cell.released.evidence});
    } else {
        cell.unownedSinceMs = -1;
        cell.lastOwner = MemberIndex::None;
        cell.isTopicGone = false;
    }
    m_writer.writePartition(index, wanted);
}

}  // namespace brokerscope
