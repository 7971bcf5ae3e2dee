#include "core/groups/folding/member_presence.h"

#include "core/groups/folding/departure_cause.h"
#include "core/groups/folding/incident_recording.h"
#include "core/groups/folding/log_folding.h"
#include "core/groups/folding/rebalance_ends.h"
#include "core/groups/timeline/departures.h"
#include "core/groups/timeline/member_pauses.h"

#include <algorithm>
#include <array>
#include <utility>

namespace brokerscope {
namespace {

// The sources that see members.
constexpr std::array kEyes{EventSource::Offsets, EventSource::Exchange, EventSource::Describe, EventSource::BrokerLog};

// Of a member that was touched.
void setSuccessor(TimelineState& state, MemberIndex member, const std::string& successorId) {
    state.member(member).replacedBy = successorId;
    if (!successorId.empty()) {
        state.predecessors.emplace(successorId, member);
    }
}

MemberIndex touchedPredecessor(TimelineState& state, const std::string& memberId) {
    for (auto entry = state.predecessors.lower_bound({memberId, MemberIndex{0}});
         entry != state.predecessors.end() && entry->first == memberId; ++entry) {
        if (state.touched.contains(entry->second) && state.member(entry->second).replacedBy == memberId) {
            return entry->second;
        }
    }
    return MemberIndex::None;
}

}  // namespace

MemberIndex MemberPresence::find(const std::string& memberId) const {
    const auto known = m_state.memberIds.find(memberId);
    return known != m_state.memberIds.end() && m_state.present.contains(known->second) ? known->second
                                                                                       : MemberIndex::None;
}

MemberIndex MemberPresence::lane(const std::string& memberId) {
    const auto known = m_state.memberIds.find(memberId);
    if (known != m_state.memberIds.end()) {
        return known->second;
    }
    if (m_state.lanes.members.size() >= m_state.limits.members) {
        m_state.group.isLimited = true;
        return MemberIndex::None;
    }
    const MemberIndex index{static_cast<std::uint32_t>(m_state.lanes.members.size())};
    MemberLane lane;
    lane.memberId = memberId;
    m_state.lanes.members.push_back(std::move(lane));
    if (m_state.members.size() < m_state.lanes.members.size()) {
        m_state.members.emplace_back();
    }
    m_state.memberIds.emplace(memberId, index);
    TimelineState& state = m_state;
    m_state.journal.add([&state, memberId] {
        state.memberIds.erase(memberId);
        state.lanes.members.pop_back();
    });
    return index;
}

MemberIndex MemberPresence::arrive(const GroupEvent& event, const MemberStatus& status) {
    const MemberIndex index = lane(status.memberId);
    if (index == MemberIndex::None) {
        return index;
    }
    MemberCell& cell = m_state.touch(index);
    if (isOlderView(event, cell.presence)) {
        ++m_state.group.stale;
        return MemberIndex::None;
    }
    if (cell.presence.timeMs >= 0) {
        explainByReturn(index);
    }
    recordReturn(m_state, event);
    m_state.group.isDeleted = false;
    cell = MemberCell();
    cell.isPresent = true;
    cell.presence = saidBy(event);
    cell.arrivedMs = event.timeMs;
    cell.isLoaded = isLoaded(event);
    cell.now.memberId = status.memberId;
    m_state.insert(m_state.present, index);
    if (!cell.isLoaded) {
        welcome(event, index, status.instanceId.value_or(std::string()));
        // A static member takes its place again without a rebalance (KIP-345).
        const MemberIndex before = m_state.lane(index).replaces;
        if (before == MemberIndex::None || m_state.member(before).replacedBy != status.memberId) {
            noteLook(event);
        }
    }
    m_state.group.isRecounted = true;
    return index;
}

// The same consumer joins again, so it was not closed. One whose session expired learns that only at a later heartbeat.
void MemberPresence::explainByReturn(MemberIndex index) {
    constexpr std::int64_t kAtOnceMs = 1'000;
    const MemberCell& cell = m_state.member(index);
    const bool hasLeft = cell.heardMs >= 0 ? cell.goneWhy == GroupReason::Left && cell.goneWords.empty()
                                           : cell.activity.commitMs >= 0 && cell.goneWhy != GroupReason::PollTimeout &&
                                                 m_state.momentMs - cell.presence.timeMs <= kAtOnceMs;
    const bool isOpen = cell.goneWhy == GroupReason::Unknown || cell.goneWhy == GroupReason::EitherTimeout;
    if ((hasLeft && cell.activity.wasStalled) || (isOpen && cell.hadPending)) {
        m_tracker.explain(index, GroupReason::PollTimeout, Certainty::Inferred);
        m_state.member(index).goneWords = "it left and joined again";
        correctDeparture(m_state, index);
    }
}

// It came just now. A member that it replaces gives the better reason.
void MemberPresence::welcome(const GroupEvent& event, MemberIndex index, const std::string& instance) {
    m_state.member(index).isLoaded = false;
    takeInstance(event, index, instance, true);
}

void MemberPresence::takeInstance(const GroupEvent& event, MemberIndex index, const std::string& instance, bool isNew) {
    TimelineState& state = m_state;
    MemberIndex before = MemberIndex::None;
    const auto known = m_state.instances.find(instance);
    if (!instance.empty() && (known == m_state.instances.end() || known->second != index)) {
        MemberLane& lane = m_state.change(index);
        m_state.journal.add([&state, index, name = lane.instanceId, replaces = lane.replaces] {
            state.change(index).instanceId = name;
            state.change(index).replaces = replaces;
        });
        lane.instanceId = instance;
        if (known != m_state.instances.end()) {
            before = known->second;
            m_state.journal.add([&state, instance, before] { state.instances[instance] = before; });
            known->second = index;
            // Lanes are older the lower they stand: an id that comes back begins no circle.
            lane.replaces = before < index ? before : lane.replaces;
        } else {
            m_state.journal.add([&state, instance] { state.instances.erase(instance); });
            m_state.instances.emplace(instance, index);
        }
    }
    if (before == MemberIndex::None && isNew && !instance.empty()) {
        before = touchedPredecessor(m_state, m_state.lane(index).memberId);
    }
    const bool isReplacing = before != MemberIndex::None && m_state.present.contains(before);
    const bool wasReplaced = before != MemberIndex::None && m_state.member(before).presence.timeMs == event.timeMs &&
                             !m_state.member(before).isPresent;
    if (isReplacing) {
        depart(event, before,
               {m_state.lane(before).memberId, GroupReason::StaticReplaced, {}, m_state.lane(index).memberId});
    }
    if (isReplacing || wasReplaced) {
        MemberCell& old = m_state.touch(before);
        setSuccessor(m_state, before, m_state.lane(index).memberId);
        old.goneWhy = GroupReason::StaticReplaced;
        correctDeparture(m_state, before);
        std::erase_if(m_state.group.hints,
                      [&](const TriggerHint& told) { return told.member == before || told.member == index; });
        m_triggers.hint(event, GroupReason::StaticReplaced, index, {}, true);  // most come back to what they had
    } else if (isNew) {
        m_triggers.hint(event, GroupReason::Joined, index);
    }
}

// Nobody is given what another has: who fell silent, and did not let go of what is given away, is in the group no more.
void MemberPresence::departSilent(const GroupEvent& event, MemberIndex index, const Assignment& gained) {
    if (m_state.group.type == GroupType::Share || m_state.isClassic()) {
        return;
    }
    std::set<MemberIndex> silent;
    for (const AssignedTopic& topic : gained) {
        if (topic.role != TaskRole::Active) {
            continue;
        }
        const PartitionDirectory::Topic number = m_state.directory.topic(topic);
        for (const std::int32_t partition : topic.partitions) {
            const PartitionIndex known = m_state.directory.known(number, partition);
            if (known == PartitionIndex::None || static_cast<std::size_t>(known) >= m_state.partitions.size()) {
                continue;
            }
            for (const PartitionOwner& owner : m_state.partition(known).owners) {
                const MemberCell& cell = m_state.member(owner.member);
                if (owner.member != index && cell.isPresent &&
                    m_triggers.whyGone(cell, event.timeMs, event.timeMs).reason == GroupReason::SessionTimeout) {
                    silent.insert(owner.member);
                }
            }
        }
    }
    for (const MemberIndex member : silent) {
        depart(event, member, {m_state.lane(member).memberId, GroupReason::Unknown, {}, {}}, Certainty::Inferred);
    }
}

// The witness is told of a change that nothing explains. No request says that a session ended: it is that of whoever
// fell silent while the witness was still heard, which rules out a coordinator or a capture that was away.
void MemberPresence::departMissed(const GroupEvent& event, MemberIndex witness) {
    if (expectsChange(m_state, m_triggers)) {
        return;
    }
    const auto isWitnessed = [&event, &told = m_state.member(witness)](std::int64_t sinceMs) {
        const std::int64_t pauseMs = told.longestSilenceEndMs > sinceMs ? told.longestSilenceMs : 0;
        return 2 * std::max(pauseMs, told.firstSignMs - sinceMs) < event.timeMs - sinceMs;
    };
    const std::set<MemberIndex> members = m_state.present;
    for (const MemberIndex index : members) {
        const MemberCell& cell = m_state.member(index);
        if (cell.heardMs >= 0 && isWitnessed(cell.aliveMs) && !cell.now.isAway.value_or(false) &&
            m_triggers.whyGone(cell, event.timeMs, event.timeMs).reason == GroupReason::SessionTimeout) {
            depart(event, index, {m_state.lane(index).memberId, GroupReason::Unknown, {}, {}}, Certainty::Inferred);
        }
    }
}

// A generation formed without a member that had fallen silent. Only the leader gets the list that proves it.
void MemberPresence::departExpired(const GroupEvent& event, std::int32_t generation) {
    if (generation <= m_state.group.now.epoch) {
        return;
    }
    const std::set<MemberIndex> members = m_state.present;
    for (const MemberIndex index : members) {
        const MemberCell& cell = m_state.member(index);
        if (cell.heardMs >= 0 && !cell.isJoining && cell.phase != RebalancePhaseKind::Rejoin &&
            cell.now.epoch + 1 == generation && cell.now.sessionTimeoutMs > 0 &&
            event.timeMs - cell.aliveMs >= cell.now.sessionTimeoutMs) {
            depart(event, index, {m_state.lane(index).memberId, GroupReason::Unknown, {}, {}}, Certainty::Inferred);
        }
    }
}

// When a member that the event misses was still there for certain. The record of a generation comes when those who stay
// have joined, which may be long after a member went.
std::int64_t MemberPresence::lastThereMs(const GroupEvent& event) const {
    if (event.evidence.source == EventSource::Describe) {
        return event.earliestMs;
    }
    const bool isGeneration = m_state.isClassic() && m_state.group.now.state != "Empty";
    return isGeneration ? m_state.group.lookedMs : event.timeMs;
}

// If the others committed until the new generation, the records date the departure better than an old poll does.
TriggerFinder::Guess MemberPresence::inferCause(const GroupEvent& event, const MemberCell& cell) const {
    const std::int64_t listedMs = lastThereMs(event);
    TriggerFinder::Guess cause = m_triggers.whyGone(cell, listedMs, event.timeMs);
    const std::int64_t noticedMs = event.timeMs - kRebalanceNoticeMs;
    const bool isPollOld = event.evidence.source == EventSource::Offsets && listedMs < noticedMs;
    if (cause.reason == GroupReason::Unknown && isPollOld && m_state.group.pending.lastCommitMs >= noticedMs) {
        cause = m_triggers.whyGone(cell, -1, event.timeMs);
    }
    return cause;
}

void MemberPresence::depart(const GroupEvent& event, MemberIndex index, const MemberGone& gone, Certainty ofMoment) {
    MemberCell& cell = m_state.touch(index);
    TriggerFinder::Guess why{gone.reason, gone.words};
    Certainty certainty = Certainty::Observed;
    if (event.log) {
        certainty = event.log->certainty;
        if (auto guess = m_triggers.whyGone(cell, event.timeMs, event.timeMs);
            event.log->mayHidePollTimeout && guess.reason == GroupReason::PollTimeout) {
            why = std::move(guess);
            certainty = Certainty::Inferred;
        }
    } else if (why.reason == GroupReason::Unknown) {
        if (cell.goneWhy == GroupReason::Fenced) {
            why.reason = GroupReason::Fenced;
        } else if (why.words.empty() || event.evidence.source == EventSource::Exchange) {
            why = inferCause(event, cell);
            why.words = why.words.empty() ? gone.words : why.words;
        }
        certainty = why.reason == GroupReason::Unknown ? Certainty::Observed : Certainty::Inferred;
    }
    cell.isPresent = false;
    cell.presence = saidBy(event, ofMoment);
    cell.goneWhy = why.reason;
    cell.goneCertainty = certainty;
    cell.goneWords = why.words;
    setSuccessor(m_state, index, gone.replacedBy);
    cell.hadPending = cell.pendingSinceMs >= 0;
    cell.activity.wasStalled = mayHaveStalled(m_state, cell, event.timeMs);
    recordDeparture(m_state, index);
    m_state.erase(m_state.present, index);
    m_state.group.lastGoneMs = event.timeMs;
    m_state.group.isRecounted = true;
    noteExpiredSession(m_state, cell, event.timeMs);
    if (why.reason != GroupReason::StaticReplaced) {
        noteLook(event);
        const bool wasSilent =
            isSilence(why.reason) || (why.reason == GroupReason::PollTimeout && certainty == Certainty::Inferred);
        const std::int64_t aliveMs = wasSilent ? cell.aliveMs : -1;
        m_triggers.hint({why.reason, index, event.timeMs, certainty, causeOf(event), why.words, false, aliveMs});
    }
    m_tracker.memberGone(index);
}

// Records that are read from the middle may tell of a member for the first time when it goes. It has a lane without
// intervals, so that it can be named.
void MemberPresence::departUnseen(const GroupEvent& event, const MemberGone& gone) {
    const bool isRecord = event.evidence.source == EventSource::Offsets && !m_state.isClassic();
    const MemberIndex index = isRecord ? lane(gone.memberId) : MemberIndex::None;
    if (index == MemberIndex::None) {
        return;
    }
    MemberCell& cell = m_state.touch(index);
    cell = MemberCell();
    cell.presence = saidBy(event);
    cell.goneWhy = gone.reason;
    setSuccessor(m_state, index, gone.replacedBy);
    m_state.conclude(MemberDeparted{gone, {}, {}}, event.evidence);
    if (gone.reason != GroupReason::StaticReplaced) {
        m_triggers.hint(event, gone.reason, index);
    }
}

void MemberPresence::take(const GroupEvent& event, const MemberGone& gone) {
    const MemberIndex index = find(gone.memberId);
    if (index != MemberIndex::None) {
        if (!isOlderView(event, m_state.member(index).presence)) {
            depart(event, index, gone);
        }
        return;
    }
    const auto known = m_state.memberIds.find(gone.memberId);
    if (known == m_state.memberIds.end()) {
        departUnseen(event, gone);
        return;
    }
    // Told once more, and perhaps better.
    MemberCell& cell = m_state.member(known->second);
    const bool isGuess = cell.goneWhy == GroupReason::Unknown || cell.goneCertainty == Certainty::Inferred;
    // A broker logs most poll timeouts as a plain leave or an expired session.
    const bool isBetter =
        event.log && (gone.reason == GroupReason::PollTimeout || cell.goneWhy == GroupReason::PollTimeout)
            ? gone.reason == GroupReason::PollTimeout
            : isGuess;
    if (isBetter && gone.reason != GroupReason::Unknown &&
        event.timeMs - cell.presence.timeMs <= TriggerFinder::kLookAheadMs) {
        m_tracker.explain(known->second, gone.reason, event.log ? event.log->certainty : Certainty::Observed);
        m_state.touch(known->second).goneWords = gone.words;
        correctDeparture(m_state, known->second);
    }
}

void MemberPresence::take(const GroupEvent& event, const MemberRoster& roster) {
    if (!roster.memberIds) {
        return;
    }
    const std::set<MemberIndex> present = m_state.present;
    for (const MemberIndex index : present) {
        const MemberCell& cell = m_state.member(index);
        if (cell.isJoining || isOlderView(event, cell.presence) ||
            std::ranges::binary_search(*roster.memberIds, m_state.lane(index).memberId)) {
            continue;
        }
        depart(event, index, {m_state.lane(index).memberId, GroupReason::Unknown, {}, {}});
    }
    for (const std::string& memberId : *roster.memberIds) {
        if (!memberId.empty() && find(memberId) == MemberIndex::None) {
            MemberStatus status;
            status.memberId = memberId;
            arrive(event, status);
        }
    }
    // The leader's list before this one lacked them.
    const bool isNext = event.evidence.source == EventSource::Exchange && m_state.group.listedMs >= 0;
    for (const MemberIndex index : m_state.touched) {
        const MemberCell& cell = m_state.member(index);
        if (isNext && cell.isPresent && cell.isLoaded && cell.arrivedMs == event.timeMs) {
            welcome(event, index, m_state.lane(index).instanceId);
        }
    }
    m_state.group.listedMs = event.evidence.source == EventSource::Exchange ? event.timeMs : m_state.group.listedMs;
}

// Nobody has looked at the group before this moment.
bool MemberPresence::isFirstLook(const GroupEvent& event) const {
    const auto& first = m_state.group.firstSaid;
    return std::ranges::all_of(kEyes, [&](EventSource source) {
        const std::int64_t firstMs = first[static_cast<std::size_t>(source)];
        return firstMs < 0 || firstMs == event.timeMs;
    });
}

// The record of a classic group lists all members. One that it lacks has joined for the rebalance that follows it,
// unless the records may have ended generations ago, as those of a file do.
bool MemberPresence::isFormingAfterRecord() const {
    constexpr auto kRecords = static_cast<std::size_t>(EventSource::Offsets);
    constexpr std::int64_t kMaxRecordAgeMs = 60'000;
    const GroupCell& group = m_state.group;
    return m_state.isClassic() && isClassicRebalancing(group.now.state) && group.firstSaid[kRecords] >= 0 &&
           m_state.momentMs - group.lastSaid[kRecords] <= kMaxRecordAgeMs &&
           !m_state.mayLackRecordsSince(group.firstSaid[kRecords]);
}

// It was in the group before anybody looked: whatever the source, who is seen at the first look does not join now.
bool MemberPresence::isLoaded(const GroupEvent& event) const {
    const EventSource source = event.evidence.source;
    if (event.earliestMs <= 0) {
        return true;
    }
    if (isTextLog(source)) {
        return false;
    }
    if (source == EventSource::Exchange) {
        const auto* step = std::get_if<MemberStep>(&event.said);
        return step == nullptr || !step->isNew;
    }
    if (source == EventSource::Describe) {
        return event.earliestMs >= event.timeMs && !isFormingAfterRecord();
    }
    // The first members of a classic group are those of its first generation; others tell it by their own records.
    return isFirstLook(event) && (!m_state.isClassic() || m_state.group.now.epoch > kFirstGeneration);
}

// Other members or assignments than at the look before.
void MemberPresence::noteLook(const GroupEvent& event) {
    if (event.evidence.source == EventSource::Describe) {
        m_state.group.lookChanged = saidBy(event);
    }
}

}  // namespace brokerscope
