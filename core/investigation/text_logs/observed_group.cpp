#include "core/investigation/text_logs/observed_group.h"

#include <algorithm>

namespace brokerscope {
namespace {

void observeMembers(ObservedGroup& group, const GroupEvent& event) {
    const auto depart = [&](const std::string& id, bool isExact) {
        if (group.present.erase(id) > 0 || !group.members.contains(id)) {
            group.members[id].departures.push_back({event.timeMs, isExact});
        }
    };
    const auto* step = std::get_if<MemberStep>(&event.said);
    if (const auto* status = std::get_if<MemberStatus>(&event.said)) {
        ObservedGroup::Member& member = group.members[status->memberId];
        member.firstMs = member.firstMs == 0 ? event.timeMs : member.firstMs;
        member.clientId = status->clientId.empty() ? member.clientId : status->clientId;
        member.instanceId = status->instanceId.value_or(member.instanceId);
        group.present.insert(status->memberId);
    } else if (const auto* gone = std::get_if<MemberGone>(&event.said)) {
        depart(gone->memberId, event.evidence.source == EventSource::Offsets &&
                                   (event.type != GroupType::Classic || !gone->replacedBy.empty()));
    } else if (step != nullptr && step->kind == MemberStepKind::LeaveSent) {
        depart(step->memberId, true);
    } else if (const auto* roster = std::get_if<MemberRoster>(&event.said); roster != nullptr && roster->memberIds) {
        std::vector<std::string> missing;
        std::ranges::set_difference(group.present, *roster->memberIds, std::back_inserter(missing));
        for (const std::string& id : missing) {
            depart(id, false);
        }
    }
}

}  // namespace

ObservedGroups observedGroups(std::span<const GroupEvent> events) {
    ObservedGroups groups;
    for (const GroupEvent& event : events) {
        ObservedGroup& group = groups[event.group];
        const EventSource source = event.evidence.source;
        group.type = event.type == GroupType::Unknown ? group.type : event.type;
        if (source == EventSource::Exchange || source == EventSource::Describe) {
            group.watchedFromMs = std::min(group.watchedFromMs, event.timeMs);
            group.watchedToMs = event.timeMs;
        }
        const auto* status = std::get_if<GroupStatus>(&event.said);
        if (status != nullptr && status->epoch > 0 &&
            (source == EventSource::Offsets || (source == EventSource::Exchange && status->state == "Stable"))) {
            group.epochs.try_emplace(status->epoch, event.timeMs);
        }
        observeMembers(group, event);
    }
    return groups;
}

}  // namespace brokerscope
