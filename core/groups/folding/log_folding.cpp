#include "core/groups/folding/log_folding.h"

#include "core/groups/folding/incident_recording.h"

namespace brokerscope {

void recordLoggedIncident(TimelineState& state, const GroupEvent& event, const IncidentLogged& logged) {
    const auto known = state.memberIds.find(logged.memberId);
    const MemberIndex member = known != state.memberIds.end() ? known->second : MemberIndex::None;
    state.journal.push(state.incidents, {logged.kind, state.momentMs, member, {event.evidence}, logged.details});
    if (logged.kind == GroupIncident::Kind::PositionReset || logged.kind == GroupIncident::Kind::OutOfRange) {
        state.mark({0, LaneMark::Kind::OffsetReset, member, 0, -1, logged.details, event.evidence});
        MemberStatus status;
        status.memberId = logged.memberId;
        state.conclude(PositionReset{std::move(status), logged.details}, event.evidence);
    }
}

void recordReload(TimelineState& state, const GroupEvent& event) {
    if (state.lanes.marks.empty() || state.lanes.marks.back().timeMs != state.momentMs) {
        state.mark({0, LaneMark::Kind::CoordinatorMoved, MemberIndex::None, 0, state.group.coordinator,
                    "after a restart or failover", event.evidence});
        state.conclude(CoordinatorMoved{-1, state.group.coordinator}, event.evidence);
    }
}

bool isOvertakenLine(const TimelineState& state, const GroupEvent& event) {
    const GroupCell& group = state.group;
    const auto* status = event.evidence.line ? std::get_if<GroupStatus>(&event.said) : nullptr;
    if (status == nullptr || status->epoch < 0 || group.epochTold.evidence.line ||
        event.timeMs - group.epochTold.timeMs > TriggerFinder::kLookAheadMs) {
        return false;
    }
    return status->epoch < group.now.epoch ||
           (status->epoch == group.now.epoch && status->state != "PreparingRebalance" && status->state != "Stable" &&
            status->state != "Empty");
}

void applyLogDetails(TimelineState& state, TriggerFinder& triggers, const GroupEvent& event) {
    LogLimits& limits = state.group.log;
    if (!event.log) {
        const auto* status = std::get_if<MemberStatus>(&event.said);
        limits.hasUnknownOwners =
            limits.hasUnknownOwners && (event.evidence.line || status == nullptr || !status->assigned);
        return;
    }
    const LogDetails& log = *event.log;
    const auto known = state.memberIds.find(log.memberId);
    const MemberIndex member = known != state.memberIds.end() ? known->second : MemberIndex::None;
    limits.hasUnknownOwners = log.hasUnknownOwners.value_or(limits.hasUnknownOwners);
    limits.endsUnseen = limits.endsUnseen || log.endsUnseen;
    if (std::holds_alternative<GroupStatus>(event.said)) {
        limits.hasSecondRound = log.hasSecondRound;
        limits.startsUnseen = limits.startsUnseen || (log.startsUnseen && !state.group.open.isOpen);
        state.group.open.hasSynced = false;
    }
    if (log.epochBefore >= 0 && !state.group.open.isOpen) {
        state.group.roundEpoch = log.epochBefore;
        state.group.isEpochKnown = true;
    }
    if (log.trigger) {
        std::erase_if(state.group.hints,
                      [&](const TriggerHint& hint) { return hint.reason == log.trigger && !hint.evidence.line; });
        triggers.hint({*log.trigger, member, event.timeMs, log.certainty, causeOf(event), log.reason});
    }
    if (member != MemberIndex::None && std::holds_alternative<MemberGone>(event.said)) {
        recordLoggedDeparture(state, event, member);
    }
    if (member != MemberIndex::None && log.forgetsAssignment && state.member(member).assignment.evidence.line) {
        state.touch(member).now.assigned = nullptr;
    }
}

}  // namespace brokerscope
