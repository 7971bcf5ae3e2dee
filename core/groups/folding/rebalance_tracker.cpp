#include "core/groups/folding/rebalance_tracker.h"

#include "core/groups/events/undated_time.h"
#include "core/groups/folding/assignment_triggers.h"
#include "core/groups/folding/last_signs.h"

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

// Any other trigger replaces these.
bool isUnknown(const RebalanceTrigger& trigger) {
    return (trigger.reason == GroupReason::Unknown && trigger.member == MemberIndex::None) ||
           ((trigger.reason == GroupReason::LeaderRejoined || trigger.reason == GroupReason::Rejoined) &&
            !trigger.evidence.line);
}

// A share group assigns nothing until the share coordinator has initialized the partitions.
bool isFirstShareAssignment(const TimelineState& state) {
    const auto isNew = [&state](const PartitionLane& lane) {
        return lane.intervals.empty() || lane.intervals.front().span.fromMs >= state.momentMs;
    };
    return state.group.type == GroupType::Share && state.rebalances.size() > 1 &&
           std::ranges::all_of(state.lanes.partitions, isNew);
}

// Of a rebalance that no hint explains.
RebalanceTrigger fallbackTrigger(TimelineState& state, const TriggerFinder& triggers) {
    if (triggers.asksForSeveralAssignors()) {
        return {GroupReason::AssignorChanged, MemberIndex::None, state.momentMs,
                Certainty::Inferred,          EventEvidence(),   "members request different assignors"};
    }
    if (isFirstShareAssignment(state)) {
        return {GroupReason::MetadataChanged, MemberIndex::None, state.momentMs,
                Certainty::Inferred,          EventEvidence(),   "its share partitions were initialized"};
    }
    TriggerHint hint{GroupReason::Unknown, MemberIndex::None, state.momentMs, Certainty::Observed, {}, {}, false};
    if (state.group.stateTold.evidence.line) {
        hint.evidence = state.group.stateTold.evidence;
        hint.words = hint.evidence.source == EventSource::ClientLog ? "add the coordinator's log" : "";
    } else if (state.isClassic() && state.joiners.size() == 1 && state.group.open.lastJoinMs == state.momentMs &&
               !state.group.now.leader.empty()) {
        hint.member = *state.joiners.begin();
        const bool isLeader = state.lane(hint.member).memberId == state.group.now.leader;
        hint.reason = isLeader ? GroupReason::LeaderRejoined : GroupReason::Rejoined;
        hint.evidence = state.member(hint.member).activity.last;
    }
    return {hint.reason, hint.member, hint.timeMs, hint.certainty, hint.evidence, triggers.words(hint)};
}

// Of those who are there, or went in this moment.
bool hasRawAssignments(TimelineState& state) {
    const auto isRaw = [&state](MemberIndex index) { return state.member(index).now.isAssignmentRaw; };
    return std::ranges::any_of(state.withRawAssignment, isRaw) || std::ranges::any_of(state.touched, isRaw);
}

// The longest wait of a member that was the last to join its round. The phases are sorted by start.
std::int64_t unseenWaitOf(const std::vector<RebalancePhase>& phases) {
    std::int64_t longestMs = 0;
    std::int64_t nextJoinMs = kStillGoing;
    for (auto phase = phases.rbegin(); phase != phases.rend(); ++phase) {
        if (phase->kind == RebalancePhaseKind::JoinWait && phase->member != MemberIndex::None &&
            std::exchange(nextJoinMs, phase->span.fromMs) > phase->span.toMs) {
            longestMs = std::max(longestMs, phase->span.toMs - phase->span.fromMs);
        }
    }
    return longestMs;
}

bool isIdle(const Rebalance& rebalance) {
    return rebalance.moved.empty() && rebalance.returned.empty() &&
           std::ranges::all_of(rebalance.triggers, [](const RebalanceTrigger& trigger) {
               return isUnknown(trigger) || trigger.reason == GroupReason::AssignorChanged;
           });
}

}  // namespace

// What is long in it is left where it is: it only grows, and is taken back entry by entry.
Rebalance& RebalanceTracker::edit(std::size_t index) {
    Rebalance& rebalance = m_state.rebalances.change(index);
    const std::size_t fromEnd = m_state.rebalances.size() - index;
    auto moved = std::exchange(rebalance.moved, {});
    auto returned = std::exchange(rebalance.returned, {});
    auto phases = std::exchange(rebalance.phases, {});
    auto lastCommits = std::exchange(rebalance.lastCommits, {});
    TimelineState& state = m_state;
    m_state.journal.add([&state, fromEnd, before = rebalance] {
        Rebalance& after = state.rebalances.change(state.rebalances.size() - fromEnd);
        Rebalance restored = before;
        restored.moved = std::move(after.moved);
        restored.returned = std::move(after.returned);
        restored.phases = std::move(after.phases);
        restored.lastCommits = std::move(after.lastCommits);
        after = std::move(restored);
    });
    rebalance.moved = std::move(moved);
    rebalance.returned = std::move(returned);
    rebalance.phases = std::move(phases);
    rebalance.lastCommits = std::move(lastCommits);
    return rebalance;
}

Rebalance& RebalanceTracker::edit() {
    return edit(m_state.rebalances.size() - 1);
}

void RebalanceTracker::begin(const Said& said) {
    GroupCell& group = m_state.group;
    if (group.open.isOpen) {
        return;
    }
    group.open = OpenRebalance();
    group.open.isOpen = true;
    group.open.above = group.isMigrating ? group.now.epoch : group.roundEpoch;
    // A join that is answered in the moment in which it is sent has the epoch of this very rebalance.
    if (group.isMigrating && group.typeTold.evidence.source == EventSource::Exchange && !m_state.isClassic()) {
        group.open.above = -1;
    }
    if (foldIntoLast()) {
        return;
    }
    group.open.needsTriggers = true;
    if (auto probe = takeDueProbe(m_state, said)) {
        m_triggers.hint(std::move(*probe));
    }
    Rebalance rebalance;
    rebalance.number = ++group.rebalanceNumber;
    rebalance.span = spanFrom(said, m_state.momentMs);
    rebalance.type = group.type;
    rebalance.hasRawAssignments = hasRawAssignments(m_state);
    rebalance.hasUnknownOwners = group.log.hasUnknownOwners;
    rebalance.epochBefore = group.roundEpoch;
    rebalance.epochAfter = group.now.epoch;
    rebalance.mode = m_state.isClassic() ? group.now.mode : std::string();
    if (group.now.rebalanceTimeoutMs > 0) {
        rebalance.waitsAtMostUntilMs = m_state.momentMs + group.now.rebalanceTimeoutMs;
    }
    m_state.journal.push(m_state.rebalances, std::move(rebalance));
}

bool RebalanceTracker::foldIntoLast() {
    if (m_state.rebalances.empty() || m_state.isClassic() || m_triggers.hasHints()) {
        return false;
    }
    const Rebalance& last = m_state.rebalances.back();
    const bool isClose = last.span.toMs != kStillGoing && m_state.momentMs - last.span.toMs <= kFoldMs;
    if (!isClose || last.type != m_state.group.type || !isIdle(last)) {
        return false;
    }
    Rebalance& again = edit();
    again.span.toMs = kStillGoing;
    again.epochAfter = m_state.group.now.epoch;
    ++again.foldedEpochs;
    return true;
}

void RebalanceTracker::joinSent(MemberIndex member) {
    MemberCell& cell = m_state.touch(member);
    begin(cell.presence.timeMs == m_state.momentMs ? cell.presence : cell.assignment);
    if (cell.phase == RebalancePhaseKind::Rejoin) {
        closePhase(member);
    }
    cell.isJoining = true;
    openPhase(member, RebalancePhaseKind::JoinWait);
    m_state.insert(m_state.joiners, member);
    m_state.group.open.lastJoinMs = m_state.momentMs;
    if (std::exchange(m_state.group.open.isRoundOver, false)) {
        m_state.group.open.roundFromMs = m_state.momentMs;
    }
    m_state.group.open.hasSynced = false;
}

void RebalanceTracker::joinAnswered(MemberIndex member) {
    MemberCell& cell = m_state.touch(member);
    cell.isJoining = false;
    if (cell.phase == RebalancePhaseKind::JoinWait) {
        closePhase(member);
    }
    if (isOpen() && m_state.joiners.contains(member)) {
        if (!std::exchange(m_state.group.open.isRoundOver, true)) {
            dropUnansweredJoins();
        }
        m_state.group.open.roundFromMs = m_state.momentMs;
        openPhase(member, RebalancePhaseKind::Sync);
    }
}

// A member that died while it waited is in the new generation, but will not take its part in it.
void RebalanceTracker::dropUnansweredJoins() {
    const std::set<MemberIndex> joiners = m_state.joiners;
    for (const MemberIndex index : joiners) {
        if (m_state.member(index).isJoining && m_state.member(index).activity.isJoinUnanswered) {
            MemberCell& cell = m_state.touch(index);
            cell.isJoining = false;
            cell.phase.reset();
            m_state.erase(m_state.joiners, index);
        }
    }
}

void RebalanceTracker::synced(MemberIndex member) {
    MemberCell& cell = m_state.touch(member);
    cell.isJoining = false;
    if (cell.phase == RebalancePhaseKind::Sync || cell.phase == RebalancePhaseKind::JoinWait) {
        closePhase(member);
    }
    if (m_state.erase(m_state.joiners, member)) {
        m_state.group.open.hasSynced = true;
    }
}

void RebalanceTracker::toldToRejoin(MemberIndex member) {
    MemberCell& cell = m_state.touch(member);
    begin(cell.presence);
    if (cell.phase == RebalancePhaseKind::JoinWait || cell.phase == RebalancePhaseKind::Rejoin) {
        return;
    }
    addPhase(RebalancePhaseKind::Notice, member, m_state.group.open.roundFromMs);
    openPhase(member, RebalancePhaseKind::Rejoin);
}

void RebalanceTracker::memberGone(MemberIndex member) {
    MemberCell& cell = m_state.member(member);
    m_state.erase(m_state.joiners, member);
    cell.phase.reset();
    cell.isJoining = false;
    if (m_state.isClassic() && cell.presence.evidence.source != EventSource::Offsets &&
        !isTextLog(cell.presence.evidence.source) && cell.goneWhy != GroupReason::StaticReplaced) {
        begin(cell.presence);
    }
}

void RebalanceTracker::openPhase(MemberIndex member, RebalancePhaseKind kind) {
    MemberCell& cell = m_state.touch(member);
    cell.phase = kind;
    cell.phaseFromMs = m_state.momentMs;
}

void RebalanceTracker::closePhase(MemberIndex member) {
    MemberCell& cell = m_state.touch(member);
    if (cell.phase.has_value()) {
        addPhase(*cell.phase, member, cell.phaseFromMs);
        cell.phase.reset();
    }
}

void RebalanceTracker::addPhase(RebalancePhaseKind kind, MemberIndex member, std::int64_t fromMs) {
    if (!isOpen() || m_state.group.log.endsUnseen ||
        (isUndated(m_state.momentMs) && kind != RebalancePhaseKind::NotLogged) ||
        m_state.rebalances.back().phases.size() >= kMostPhases) {
        return;
    }
    const std::int64_t beginMs = std::clamp(fromMs, m_state.rebalances.back().span.fromMs, m_state.momentMs);
    // It may have ended at any time in the gap.
    if (kind != RebalancePhaseKind::NotLogged && m_state.isBlindWithin(beginMs, m_state.momentMs)) {
        return;
    }
    const Certainty certainty = kind == RebalancePhaseKind::NotLogged ? Certainty::Blind : Certainty::Observed;
    m_state.rebalances.changeBack().phases.push_back({kind, member, {beginMs, m_state.momentMs, 0, certainty}});
    TimelineState& state = m_state;
    m_state.journal.add([&state] { state.rebalances.changeBack().phases.pop_back(); });
}

void RebalanceTracker::released(PartitionIndex partition, MemberIndex from, Certainty certainty) {
    if (isOpen()) {
        m_state.insert(m_state.loose,
                       std::pair(partition, MovedPartition{partition, from, MemberIndex::None, -1, certainty}));
    }
}

void RebalanceTracker::taken(MovedPartition moved) {
    if (!isOpen() || m_state.group.log.hasUnknownOwners) {
        return;
    }
    m_state.erase(m_state.loose, moved.partition);
    const bool hadOwner = moved.from != MemberIndex::None;
    // Who was missed had been gone for a while.
    if (hadOwner && !m_state.present.contains(moved.from) &&
        m_state.member(moved.from).presence.certainty == Certainty::Inferred) {
        moved.atLeastMs = std::max(moved.atLeastMs, std::exchange(moved.unownedMs, -1));
        moved.certainty = Certainty::Inferred;
    } else if (hadOwner && moved.unownedMs < 0) {
        moved.atLeastMs = std::max(moved.atLeastMs, leastUnownedMs());
    }
    addMoved(moved);
}

// Of what changes hands in a generation that is only written.
std::int64_t RebalanceTracker::leastUnownedMs() const {
    const auto& phases = m_state.rebalances.back().phases;
    const bool isWritten = m_state.isClassic() && m_state.group.epochTold.timeMs == m_state.momentMs &&
                           m_state.group.epochTold.evidence.source == EventSource::Offsets;
    const bool isNotLogged = !phases.empty() && phases.back().kind == RebalancePhaseKind::NotLogged &&
                             phases.back().span.toMs == m_state.momentMs;
    return isWritten && isNotLogged ? m_state.momentMs - phases.back().span.fromMs : -1;
}

void RebalanceTracker::addMoved(const MovedPartition& moved) {
    TimelineState& state = m_state;
    if (m_state.isSameOwner(moved.from, moved.to)) {
        m_state.rebalances.changeBack().returned.push_back(moved);
        m_state.journal.add([&state] { state.rebalances.changeBack().returned.pop_back(); });
        return;
    }
    m_state.rebalances.changeBack().moved.push_back(moved);
    m_state.journal.add([&state] { state.rebalances.changeBack().moved.pop_back(); });
}

// What was guessed gives way to what is told.
void RebalanceTracker::explain(MemberIndex member, GroupReason reason, Certainty certainty) {
    MemberCell& cell = m_state.touch(member);
    const GroupReason before = std::exchange(cell.goneWhy, reason);
    cell.goneCertainty = certainty;
    cell.goneWords.clear();
    const std::string words = m_triggers.words({reason, member, 0, certainty, {}, {}, false});
    for (TriggerHint& hint : m_state.group.hints) {
        if (hint.member == member && hint.reason == before) {
            hint.reason = reason;
            hint.certainty = certainty;
            hint.words.clear();
        }
    }
    constexpr std::size_t kLookedAt = 3;
    const std::size_t count = m_state.rebalances.size();
    for (std::size_t back = 1; back <= std::min(count, kLookedAt); ++back) {
        const auto& triggers = m_state.rebalances[count - back].triggers;
        const auto found = std::ranges::find_if(triggers, [&](const RebalanceTrigger& trigger) {
            return trigger.member == member && trigger.reason == before;
        });
        if (found == triggers.end()) {
            continue;
        }
        const auto position = static_cast<std::size_t>(found - triggers.begin());
        RebalanceTrigger& trigger = edit(count - back).triggers[position];
        trigger.reason = reason;
        trigger.certainty = certainty;
        trigger.words = words;
        return;
    }
}

void RebalanceTracker::attachTriggers() {
    OpenRebalance& open = m_state.group.open;
    if (m_state.rebalances.empty() || (!open.needsTriggers && !m_triggers.hasHints())) {
        return;
    }
    const Rebalance& last = m_state.rebalances.back();
    const bool isUnexplained =
        last.triggers.size() == 1 && isUnknown(last.triggers.front()) && !last.triggers.front().evidence.line &&
        m_state.momentMs - last.span.fromMs <= TriggerFinder::kLookAheadMs && m_triggers.hasStrongHints();
    const bool isGathering = open.isOpen && m_state.isClassic();
    if (!open.needsTriggers && !isUnexplained && !isGathering) {
        return;
    }
    std::vector<RebalanceTrigger> found = m_triggers.take();
    const bool isFirst = open.needsTriggers && last.triggers.empty();
    open.needsTriggers = false;
    if (found.empty() && isFirst) {
        found.push_back(fallbackTrigger(m_state, m_triggers));
    }
    if (found.empty()) {
        return;
    }
    Rebalance& rebalance = edit();
    std::erase_if(rebalance.triggers, isUnknown);
    const std::size_t room = kMaxRebalanceTriggers - std::min(kMaxRebalanceTriggers, rebalance.triggers.size());
    found.resize(std::min(found.size(), room));
    rebalance.triggers.insert(rebalance.triggers.end(), found.begin(), found.end());
    // Unlike the other weak hints, a failed poll is no change of the group, so any later trigger comes before it.
    std::ranges::stable_partition(rebalance.triggers, [](const RebalanceTrigger& trigger) {
        return trigger.reason != GroupReason::CoordinatorMoved || trigger.certainty != Certainty::Inferred;
    });
    std::ranges::stable_partition(rebalance.triggers, [](const RebalanceTrigger& trigger) {
        return trigger.reason == GroupReason::Migration || trigger.reason == GroupReason::SessionTimeout ||
               trigger.reason == GroupReason::PollTimeout;
    });
    // A probe began it, whoever timed out meanwhile.
    std::ranges::stable_partition(
        rebalance.triggers, [](const RebalanceTrigger& trigger) { return trigger.reason == GroupReason::Probing; });
    if (isFirst) {
        const RebalanceTrigger& first = rebalance.triggers.front();
        m_state.concludeSince(
            rebalance.span.fromMs,
            RebalanceBegan{rebalance.number, first.reason, m_state.memberName(first.member), first.words},
            first.evidence, first.certainty);
    }
}

void RebalanceTracker::stateWordPhases() {
    GroupCell& group = m_state.group;
    OpenRebalance& open = group.open;
    if (!open.isOpen || open.phaseState == group.now.state) {
        return;
    }
    const bool isByMembers = std::ranges::any_of(m_state.rebalances.back().phases, [](const RebalancePhase& phase) {
        return phase.member != MemberIndex::None;
    });
    if (!isByMembers && isClassicRebalancing(open.phaseState)) {
        addPhase(open.phaseState == "PreparingRebalance" ? RebalancePhaseKind::JoinWait : RebalancePhaseKind::Sync,
                 MemberIndex::None, open.phaseFromMs);
    }
    open.phaseState = group.now.state;
    open.phaseFromMs = m_state.momentMs;
}

void RebalanceTracker::finish(bool isInterrupted) {
    GroupCell& group = m_state.group;
    while (!m_state.loose.empty()) {
        const auto [partition, moved] = *m_state.loose.begin();
        m_state.erase(m_state.loose, partition);
        m_state.untaken.push_back(partition);
        addMoved(moved);
    }
    Rebalance& rebalance = edit();
    rebalance.span.toMs = m_state.momentMs;
    rebalance.epochAfter = std::max(rebalance.epochAfter, isInterrupted ? rebalance.epochAfter : group.now.epoch);
    rebalance.isInterrupted = isInterrupted;
    rebalance.hasRawAssignments = rebalance.hasRawAssignments || hasRawAssignments(m_state);
    if (m_state.isClassic() && rebalance.mode.empty()) {
        rebalance.mode = group.now.mode;  // it showed meanwhile
    }
    rebalance.hasUnknownOwners = rebalance.hasUnknownOwners || group.log.hasUnknownOwners;
    rebalance.isUnseen =
        group.log.endsUnseen || m_state.isBlindWithin(rebalance.span.fromMs - rebalance.span.doubtMs, m_state.momentMs);
    rebalance.waitingFor.clear();
    rebalance.lastCommits = lastCommitsOfMembers(m_state);
    rebalance.waitsAtMostUntilMs = -1;
    if (group.pending.delayMs > 0 && !isInterrupted && !m_state.present.empty()) {
        group.pending.delayEndMs = m_state.momentMs + group.pending.delayMs;
        rebalance.waitsAtMostUntilMs = group.pending.delayEndMs;
    }
    TimelineState& state = m_state;
    m_state.journal.add([&state, before = rebalance.phases] { state.rebalances.changeBack().phases = before; });
    std::ranges::stable_sort(rebalance.phases, {}, [](const RebalancePhase& phase) { return phase.span.fromMs; });
    for (const RebalancePhase& phase : rebalance.phases) {
        // Who waits for JoinGroup to be answered waits for others.
        const bool isOwn = phase.member != MemberIndex::None && phase.kind != RebalancePhaseKind::JoinWait;
        const bool isLonger =
            rebalance.slowest == MemberIndex::None ||
            phase.span.toMs - phase.span.fromMs > rebalance.slowestPhase.span.toMs - rebalance.slowestPhase.span.fromMs;
        if (isOwn && isLonger) {
            rebalance.slowest = phase.member;
            rebalance.slowestPhase = phase;
        }
    }
    rebalance.unseenWaitMs = unseenWaitOf(rebalance.phases);
    // Logs show some members only. The one whose JoinGroup completed the round was the slowest.
    const bool isInDoubt =
        m_state.isClassic() && group.stateTold.evidence.line &&
        (rebalance.unseenWaitMs > kLeastToldDoubtMs || !m_state.present.contains(rebalance.slowest) ||
         rebalance.slowestPhase.kind == RebalancePhaseKind::Sync);
    if (isInDoubt || rebalance.unseenWaitMs > std::max(kClocksDifferMs, rebalance.slowestPhase.span.toMs -
                                                                            rebalance.slowestPhase.span.fromMs)) {
        rebalance.slowest = MemberIndex::None;
    }
    group.awaitsEpoch = !isInterrupted && !group.log.endsUnseen && group.now.epoch <= group.open.above;
    group.open = OpenRebalance();
    while (!m_state.joiners.empty()) {
        m_state.erase(m_state.joiners, MemberIndex(*m_state.joiners.begin()));
    }
    group.roundEpoch = std::max(group.roundEpoch, isInterrupted ? rebalance.epochAfter : group.now.epoch);
    if (rebalance.foldedEpochs == 0 || !rebalance.moved.empty()) {
        const EventEvidence& evidence = group.stateTold.evidence;
        m_state.conclude(finished(rebalance), evidence);
    }
}

RebalanceFinished RebalanceTracker::finished(const Rebalance& rebalance) const {
    RebalanceFinished fact;
    fact.number = rebalance.number;
    if (!rebalance.triggers.empty()) {
        fact.why = rebalance.triggers.front().reason;
        fact.words = rebalance.triggers.front().words;
        fact.memberId = m_state.memberName(rebalance.triggers.front().member);
        fact.words += rebalance.triggers.front().certainty == Certainty::Inferred ? " (inferred)" : "";
    }
    fact.durationMs = rebalance.durationMs();
    fact.doubtMs = rebalance.span.doubtMs;
    fact.slowestMember = m_state.memberName(rebalance.slowest);
    fact.mode = rebalance.mode;
    fact.hasUnknownOwners = rebalance.hasUnknownOwners;
    fact.hasRawAssignments = rebalance.hasRawAssignments;
    for (const RebalancePhase& phase : rebalance.phases) {
        fact.phases.push_back({std::string(rebalancePhaseName(phase.kind)), m_state.memberName(phase.member),
                               phase.span.toMs - phase.span.fromMs});
    }
    for (const MovedPartition& moved : rebalance.moved) {
        fact.moved.push_back({m_state.named(moved.partition), m_state.memberName(moved.from),
                              m_state.memberName(moved.to), moved.unownedMs, moved.certainty, moved.atLeastMs});
    }
    return fact;
}

void RebalanceTracker::targetComputed() {
    if (!isOpen()) {
        return;
    }
    OpenRebalance& open = m_state.group.open;
    if (open.targetMs < 0) {
        open.targetMs = m_state.momentMs;
        addPhase(RebalancePhaseKind::TargetWait, MemberIndex::None, m_state.rebalances.back().span.fromMs);
    }
    edit().assignedEpochs.push_back(m_state.group.now.assignmentEpoch);
}

void RebalanceTracker::memberChanged(MemberIndex member, bool hasNewPending, bool hasRevoked, std::int64_t freedMs) {
    if (!isOpen() || m_state.isClassic()) {
        return;
    }
    OpenRebalance& open = m_state.group.open;
    if (hasNewPending) {
        if (open.targetMs < 0) {
            open.targetMs = m_state.momentMs;
            addPhase(RebalancePhaseKind::TargetWait, MemberIndex::None, m_state.rebalances.back().span.fromMs);
        }
        addPhase(RebalancePhaseKind::ToldToRevoke, member, open.targetMs);
        openPhase(member, RebalancePhaseKind::Revoke);
    }
    if (hasRevoked && m_state.member(member).phase == RebalancePhaseKind::Revoke) {
        closePhase(member);
    }
    if (freedMs >= 0) {
        addPhase(RebalancePhaseKind::Take, member, std::max(freedMs, open.targetMs));
    }
}

void RebalanceTracker::caughtUp(MemberIndex member) {
    if (const std::int64_t targetMs = m_state.group.open.targetMs;
        !m_state.isClassic() && targetMs >= 0 && targetMs < m_state.momentMs) {
        addPhase(RebalancePhaseKind::Notice, member, targetMs);
    }
}

void RebalanceTracker::interrupt() {
    if (isOpen()) {
        if (m_state.group.open.needsTriggers) {
            attachTriggers();
        }
        finish(true);
    }
}

void RebalanceTracker::tellWaiting() {
    if (!isOpen()) {
        return;
    }
    std::vector<MemberIndex> waiting;
    // Of classic members only the wire shows who has joined again.
    const bool isSyncing = m_state.group.now.state == "CompletingRebalance";
    for (const MemberIndex index : m_state.present) {
        const MemberCell& cell = m_state.member(index);
        const bool isLate = m_state.isClassic() ? cell.heardMs >= 0 && m_state.joiners.contains(index) == isSyncing
                                                : !cell.isSettled && !cell.now.isAway.value_or(false);
        if (isLate) {
            waiting.push_back(index);
        }
    }
    // Who has the new epoch and nothing to give up only waits for the others.
    const auto isHeldUp = [this](MemberIndex index) {
        const MemberStatus& member = m_state.member(index).now;
        return member.epoch == m_state.group.now.assignmentEpoch &&
               (!member.pendingRevocation || member.pendingRevocation->empty());
    };
    if (!m_state.isClassic() && !std::ranges::all_of(waiting, isHeldUp)) {
        std::erase_if(waiting, isHeldUp);
    }
    if (waiting != m_state.rebalances.back().waitingFor) {
        m_state.rebalances.changeBack().waitingFor = std::move(waiting);
    }
    if (auto commits = lastCommitsOfMembers(m_state); commits != m_state.rebalances.back().lastCommits) {
        m_state.rebalances.changeBack().lastCommits = std::move(commits);
    }
}

}  // namespace brokerscope
