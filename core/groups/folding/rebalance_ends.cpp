#include "core/groups/folding/rebalance_ends.h"

#include <algorithm>
#include <utility>

namespace brokerscope {

namespace {

bool isCalm(const std::string& state) {
    return state == "Stable" || state == "Empty";
}

// Requests are seen before the epochs that they raise: members that join together are one rebalance of several epochs.
bool awaitsEpochsOfItsTriggers(const Rebalance& rebalance) {
    const auto heard = std::ranges::count(rebalance.triggers, EventSource::Exchange,
                                          [](const RebalanceTrigger& trigger) { return trigger.evidence.source; });
    return heard > rebalance.epochAfter - std::max(rebalance.epochBefore, 1);
}

}  // namespace

// The first epoch that is told was so before anybody looked, but where something just seen has raised it.
void RebalanceEnds::learnEpoch() {
    GroupCell& group = m_state.group;
    if (group.isEpochKnown || group.now.epoch < 0) {
        return;
    }
    group.isEpochKnown = true;
    if (!m_triggers.hasStrongHints() && !m_tracker.isOpen()) {
        group.roundEpoch = isWrittenAnew() ? group.now.epoch - 1 : group.now.epoch;
    }
}

// A generation is written when it is new; answers before it have none. A static member that comes back writes the old
// one again.
bool RebalanceEnds::isWrittenAnew() const {
    const GroupCell& group = m_state.group;
    const Said& told = group.epochTold;
    const bool isRecord = told.evidence.source == EventSource::Offsets && told.timeMs == m_state.momentMs;
    const auto& states = m_state.lanes.states;
    return m_state.isClassic() && isRecord && told.earliestMs > 0 && !states.empty() &&
           states.back().state == "Stable" && !m_triggers.hasHints();
}

// Two looks at a calm classic group that differ: a rebalance came and went between them. The others tell their epochs.
bool RebalanceEnds::isBetweenLooks() const {
    const GroupCell& group = m_state.group;
    const bool isNew = !m_tracker.isOpen() || m_state.rebalances.back().span.fromMs == m_state.momentMs;
    return m_state.isClassic() && group.lookChanged.timeMs == m_state.momentMs && isCalm(group.now.state) &&
           isCalm(group.lookState) && isNew;
}

void RebalanceEnds::beginMissed() {
    const Said look = m_state.group.lookChanged;
    m_tracker.begin(look);
    addNotLogged(look);
    m_tracker.edit().span.certainty = Certainty::Inferred;
    m_state.group.open.isMissed = true;
}

// Its steps nobody saw. A record says when its members had joined; between two looks it may have been at any time.
void RebalanceEnds::addNotLogged(const Said& said) {
    Rebalance& rebalance = m_tracker.edit();
    const bool isLook = said.evidence.source == EventSource::Describe;
    if (said.earliestMs > 0 && (isLook || said.evidence.source == EventSource::Offsets)) {
        const std::size_t count = m_state.rebalances.size();
        const std::int64_t lastMs = count > 1 ? m_state.rebalances[count - 2].span.toMs : said.earliestMs;
        rebalance.span.fromMs = std::min(m_state.momentMs, std::max(said.earliestMs, lastMs));
        rebalance.span.doubtMs = 0;
    }
    m_tracker.addPhase(RebalancePhaseKind::NotLogged, MemberIndex::None, rebalance.span.fromMs);
}

// A rebalance that ended is told its epoch: the last member left, or a look was faster than the record.
bool RebalanceEnds::takeAwaitedEpoch() {
    GroupCell& group = m_state.group;
    if (!group.awaitsEpoch || m_tracker.isOpen() || m_triggers.hasHints() || m_state.rebalances.empty()) {
        return false;
    }
    group.awaitsEpoch = false;
    const bool isNear = group.epochTold.timeMs == m_state.momentMs &&
                        m_state.momentMs <= m_state.rebalances.back().span.toMs + RebalanceTracker::kClocksDifferMs;
    if (!m_state.present.empty() && !isNear) {
        return false;
    }
    m_tracker.edit().epochAfter = group.now.epoch;
    group.roundEpoch = group.now.epoch;
    return true;
}

// Whether an epoch that rose meanwhile is that of another rebalance than the open one.
bool RebalanceEnds::isOvertaken() const {
    const GroupCell& group = m_state.group;
    const Rebalance& open = m_state.rebalances.back();
    if (m_state.isClassic() || group.open.targetMs < 0 || group.open.above >= group.roundEpoch) {
        return false;
    }
    if (!m_triggers.hasStrongHints()) {
        return m_triggers.hasHints() || !awaitsEpochsOfItsTriggers(open);
    }
    return std::ranges::any_of(group.hints, [&](const TriggerHint& hint) {
        return m_triggers.explainsNow(hint) &&
               std::ranges::none_of(open.triggers, [&hint](const RebalanceTrigger& trigger) {
                   return hint.reason == trigger.reason && hint.timeMs - trigger.timeMs <= RebalanceTracker::kFoldMs;
               });
    });
}

void RebalanceEnds::beginByState() {
    GroupCell& group = m_state.group;
    learnEpoch();
    const std::int32_t epoch = group.now.epoch;
    // The record of generation 0 only creates the group.
    const bool isRisen = epoch > group.roundEpoch && (epoch > 0 || !m_state.isClassic());
    const bool isOfState =
        m_state.isClassic() && group.stateTold.timeMs == m_state.momentMs && isClassicRebalancing(group.now.state);
    // News of the cluster may come after its rebalance, or bring none.
    const bool isOfMembers = std::ranges::any_of(group.hints, [this](const TriggerHint& hint) {
        return m_triggers.explainsNow(hint) && hint.reason != GroupReason::MetadataChanged &&
               hint.reason != GroupReason::CoordinatorMoved;
    });
    const bool isOfSteps =
        !m_state.isClassic() && isOfMembers && (group.epochTold.timeMs < 0 || m_triggers.raisesEpoch());
    Said said = isRisen && group.epochTold.timeMs == m_state.momentMs ? group.epochTold : group.stateTold;
    if (isOfSteps && m_triggers.hasHints()) {
        said = {group.hints.front().evidence, m_state.momentMs, m_state.momentMs, Certainty::Observed};
    }
    const bool isUnseen = isRisen && !m_tracker.isOpen() && !isOfState;
    if (isUnseen && takeAwaitedEpoch()) {
        return;
    }
    if (m_tracker.isOpen() && isRisen && isOvertaken()) {
        m_tracker.finish(true);
    }
    if (isRisen || isOfState || (isOfSteps && !m_tracker.isOpen())) {
        m_tracker.begin(said);
        group.open.isAhead = group.open.isAhead || (isOfSteps && !isRisen);
    }
    if (isUnseen && m_state.isClassic()) {
        addNotLogged(said);
    } else if (!isRisen && !isOfState && isBetweenLooks()) {
        beginMissed();
    }
    if (isRisen && m_tracker.isOpen()) {
        m_tracker.edit().epochAfter = epoch;
        group.open.needsTriggers = group.open.needsTriggers || m_triggers.hasHints();
        group.open.isAhead = false;
        group.roundEpoch = epoch;
    }
    if (isOfState && group.stateTold.evidence.source == EventSource::Describe) {
        group.open.wasPolled = true;
    }
    m_tracker.stateWordPhases();
    m_tracker.attachTriggers();
}

// Eager ones need no second one, and what somebody left behind is given away in the first.
bool RebalanceEnds::awaitsSecondGeneration() const {
    // What Connect revokes may have been deleted.
    if (!m_state.isCooperative() || m_state.isConnect()) {
        return false;
    }
    return std::ranges::any_of(m_state.loose,
                               [this](const auto& loose) { return m_state.present.contains(loose.second.from); });
}

// Lists tell states alone: that nobody is known to be in a group that rebalances does not mean that nobody is.
bool RebalanceEnds::isForming() const {
    const GroupCell& group = m_state.group;
    return !group.now.state.empty() && !isCalm(group.now.state) && group.stateTold.certainty == Certainty::Observed &&
           group.stateTold.timeMs >= group.lastGoneMs;
}

bool RebalanceEnds::isClassicDone() const {
    const GroupCell& group = m_state.group;
    const OpenRebalance& open = group.open;
    if (m_state.present.empty() && m_state.joiners.empty()) {
        return !isForming();
    }
    if (awaitsSecondGeneration() || group.log.hasSecondRound) {
        return false;
    }
    if (open.isMissed) {
        return true;
    }
    const bool isToldSince = isCalm(group.now.state) && group.stateTold.timeMs >= m_state.rebalances.back().span.fromMs;
    // DescribeGroups has no generation, so the polls that showed the rebalance end it without one.
    const bool isPolledSince = group.stateTold.evidence.source == EventSource::Describe &&
                               group.stateTold.timeMs > m_state.rebalances.back().span.fromMs && open.wasPolled;
    const bool isNext = group.now.epoch > open.above || group.epochTold.timeMs < 0 || isPolledSince;
    if (isToldSince && isNext && m_state.joiners.empty()) {
        return true;
    }
    // Whoever did not get its answer in sight has got it by then.
    if (isToldSince && group.stateTold.evidence.source == EventSource::Describe &&
        group.stateTold.earliestMs >= open.lastJoinMs && open.lastJoinMs >= 0 && isNext) {
        return true;
    }
    return open.hasSynced && m_state.joiners.empty();
}

bool RebalanceEnds::isDone() const {
    const GroupCell& group = m_state.group;
    const OpenRebalance& open = group.open;
    if (m_state.isClassic()) {
        return isClassicDone();
    }
    // Else the members alone show it: an epoch that was told before, by a source that looks now and then, is old.
    const bool isEpochTold = group.epochTold.timeMs >= 0 && group.epochTold.evidence.source != EventSource::Exchange &&
                             !group.isRaised && !open.isAhead;
    const bool isAssigned = group.now.assignmentEpoch < 0 || group.now.assignmentEpoch >= group.now.epoch;
    if (m_state.present.empty()) {
        // In Kafka 3.9, an empty group gets no assignment for its last epoch.
        return isAssigned || !isEpochTold || group.now.state == "Empty";
    }
    if (!isAssigned || (group.now.assignmentEpoch < 0 && isEpochTold)) {
        return false;
    }
    const bool isStable =
        group.now.state == "Stable" && group.type != GroupType::Share && group.stateTold.timeMs == m_state.momentMs;
    if (isEpochTold) {
        // To its coordinator a group is stable while joins that were seen on the wire still wait in its queue.
        const auto isQueued = [this](MemberIndex index) {
            const MemberCell& cell = m_state.member(index);
            return cell.isJoining && cell.now.epoch < 0;
        };
        return group.unsettled == 0 || (isStable && std::ranges::none_of(m_state.present, isQueued));
    }
    return group.unsettled == 0 && group.now.epoch > open.above && m_state.loose.empty();
}

void RebalanceEnds::end() {
    if (std::exchange(m_state.group.log.startsUnseen, false)) {
        m_tracker.addPhase(RebalancePhaseKind::NotLogged, MemberIndex::None, m_state.momentMs);
    }
    if (GroupCell& group = m_state.group; group.log.endsUnseen) {
        if (m_tracker.isOpen()) {
            m_tracker.finish(false);
        }
        group.log.endsUnseen = false;
        group.now.state = group.now.state == "Empty" ? group.now.state : std::string();
    }
    if (!m_tracker.isOpen() || !isDone()) {
        return;
    }
    // The last member's leave ends this rebalance: it must not begin another when its epoch is seen.
    if (m_state.present.empty() && m_triggers.raisesEpoch()) {
        m_state.group.open.needsTriggers = true;
        m_tracker.attachTriggers();
    }
    m_tracker.finish(false);
}

bool expectsChange(const TimelineState& state, const TriggerFinder& triggers) {
    return triggers.hasStrongHints() ||
           (state.group.open.isOpen &&
            (state.isClassic() || state.group.open.isAhead || awaitsEpochsOfItsTriggers(state.rebalances.back())));
}

}  // namespace brokerscope
