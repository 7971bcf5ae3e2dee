#include "core/groups/folding/incident_recording.h"

#include "core/base/strings/counted.h"
#include "core/exchange/brokers/coordinator_errors.h"
#include "core/groups/events/log_details.h"
#include "core/groups/folding/last_signs.h"
#include "core/groups/timeline/departures.h"
#include "core/groups/timeline/group_tasks.h"
#include "core/schema/definitions/error_codes.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxIncidentsSearched = 1000;
constexpr std::int16_t kUnreleasedInstanceId = 111;

// Counted from the end, starting at 1, because the oldest are dropped. 0: none.
template <typename Predicate>
std::size_t latestDeparture(const IncidentList& incidents, Predicate matches) {
    for (std::size_t back = 1; back <= std::min(incidents.size(), kMaxIncidentsSearched); ++back) {
        const GroupIncident& incident = incidents[incidents.size() - back];
        if (incident.kind == GroupIncident::Kind::Departure && matches(incident.member)) {
            return back;
        }
    }
    return 0;
}

// The member's latest, saved in the journal; null if it has none.
GroupIncident* editDeparture(TimelineState& state, MemberIndex member) {
    IncidentList& incidents = state.incidents;
    const std::size_t back = latestDeparture(incidents, [member](MemberIndex one) { return one == member; });
    if (back == 0) {
        return nullptr;
    }
    GroupIncident& incident = incidents.change(incidents.size() - back);
    state.journal.add([&incidents, back, before = incident] {
        if (back <= incidents.size()) {
            incidents.change(incidents.size() - back) = before;
        }
    });
    return &incident;
}

void copyCause(const TimelineState& state, const MemberCell& cell, GroupIncident& incident) {
    // Heartbeats continue while the application does not poll.
    const bool isPoll = cell.goneWhy == GroupReason::PollTimeout;
    const MemberActivity& activity = cell.activity;
    const bool endsStall =
        activity.stallEndMs == activity.commitMs && incident.timeMs - activity.commitMs < activity.commitGapMs;
    const std::int64_t polledMs = activity.commitMs - (endsStall ? activity.commitGapMs : 0);
    incident.silentSinceMs = isSilence(cell.goneWhy) ? cell.aliveMs : -1;
    if (isPoll) {
        incident.silentSinceMs = polledMs;
    }
    incident.lastSign = lastSignOfDeparted(state, cell);
    incident.reason = cell.goneWhy;
    incident.certainty = cell.goneCertainty;
    incident.details = cell.goneWords;
}

}  // namespace

void recordDeparture(TimelineState& state, MemberIndex member) {
    MemberCell& cell = state.touch(member);
    GroupIncident incident{
        GroupIncident::Kind::Departure, state.momentMs, member, {cell.activity.last, cell.presence.evidence}};
    incident.joinedMs = cell.isLoaded ? -1 : cell.arrivedMs;
    const GroupTasks tasks(state.group.type, state.group.now.topology);
    incident.partitions = cell.now.assigned ? tasks.activeCount(*cell.now.assigned) : 0;
    copyCause(state, cell, incident);
    state.journal.push(state.incidents, std::move(incident));
}

void correctDeparture(TimelineState& state, MemberIndex member) {
    GroupIncident* latest = editDeparture(state, member);
    if (latest == nullptr) {
        return;
    }
    GroupIncident& incident = *latest;
    MemberCell& cell = state.touch(member);
    const bool isOtherReason = incident.reason != cell.goneWhy;
    copyCause(state, cell, incident);
    if (isOtherReason && incident.timeMs < state.momentMs) {
        const MemberLane& lane = state.lane(member);
        state.conclusions.tell(
            {incident.timeMs, state.id, state.group.type, state.group.now.epoch, cell.presence.evidence,
             cell.goneCertainty, true,
             MemberDeparted{{lane.memberId, cell.goneWhy, cell.goneWords, cell.replacedBy}, lane.clientId, lane.host}},
            state.momentMs);
    }
}

void recordLoggedDeparture(TimelineState& state, const GroupEvent& event, MemberIndex member) {
    GroupIncident* incident = editDeparture(state, member);
    if (incident == nullptr) {
        return;
    }
    incident->isLogged = true;
    incident->evidence.insert(incident->evidence.end(), {event.log->cause, event.evidence});
    if (event.log->silentSinceMs >= 0) {
        incident->silentSinceMs = event.log->silentSinceMs;
    }
}

void recordRefusal(TimelineState& state, const GroupEvent& event, const MemberRefused& refused) {
    const auto known = state.memberIds.find(refused.memberId);
    const MemberIndex member = known != state.memberIds.end() ? known->second : MemberIndex::None;
    const bool isRemoved = member != MemberIndex::None && refused.errorCode == error_code::kUnknownMemberId;
    // Requests of old versions have no instance id, so a replaced member is just unknown.
    const bool isDuplicate = refused.errorCode == error_code::kFencedInstanceId ||
                             refused.errorCode == kUnreleasedInstanceId ||
                             (isRemoved && state.member(member).goneWhy == GroupReason::StaticReplaced);
    if (isDuplicate || isRemoved) {
        state.journal.push(state.incidents, {isDuplicate ? GroupIncident::Kind::DuplicateInstance
                                                         : GroupIncident::Kind::RemovedMemberAlive,
                                             state.momentMs,
                                             member,
                                             {event.evidence},
                                             refused.words});
    }
    if (event.evidence.line ||
        (refused.isJoin && !isCoordinatorTrouble(refused.errorCode) &&
         refused.errorCode != error_code::kUnknownMemberId && refused.errorCode != error_code::kRebalanceInProgress)) {
        MemberStatus status;
        status.memberId = refused.memberId;
        status.clientId = refused.clientId;
        state.conclude(RequestRefused{std::move(status), refused}, event.evidence);
    }
}

std::string recordDeletion(TimelineState& state, const GroupEvent& event, const GroupGone& gone) {
    if (gone.lostOffsets == 0) {
        return {};
    }
    std::string details = counted(gone.lostOffsets, "committed offset") + " expired or deleted";
    if (const auto& states = state.lanes.states; !states.empty() && states.back().state == "Empty") {
        details += fmt::format(" {} s after the group became empty",
                               (state.momentMs - states.back().span.fromMs + 500) / 1000);
    }
    state.group.pending.lostOffsets = details;
    state.group.pending.deletion = event.evidence;
    return details;
}

void recordReturn(TimelineState& state, const GroupEvent& event) {
    if (PendingCauses& pending = state.group.pending; !pending.lostOffsets.empty()) {
        state.journal.push(state.incidents, {GroupIncident::Kind::OffsetsLost,
                                             state.momentMs,
                                             MemberIndex::None,
                                             {pending.deletion, event.evidence},
                                             std::exchange(pending.lostOffsets, {})});
    }
}

std::vector<std::string> recordRecreatedTopics(TimelineState& state, const EventEvidence& evidence) {
    std::vector<std::string> changes;
    for (const std::string& topic : state.directory.takeRecreated()) {
        if (topic != state.group.pending.changedTopic) {
            changes.push_back(topic + " was deleted and created again");
            state.mark({.kind = LaneMark::Kind::TopicChanged, .words = changes.back(), .evidence = evidence});
            // Without Metadata, only a commit or a new owner shows that the new topic has a partition.
            for (const PartitionIndex index : state.directory.partitionsOf(topic)) {
                state.touch(index).isTopicGone = true;
            }
        }
    }
    return changes;
}

MemberIndex departedOn(TimelineState& state, std::uint32_t connection) {
    const std::size_t back = latestDeparture(state.incidents, [&](MemberIndex one) {
        return connection != 0 && !state.member(one).isPresent && state.member(one).activity.connection == connection;
    });
    return back == 0 ? MemberIndex::None : state.incidents[state.incidents.size() - back].member;
}

}  // namespace brokerscope
