#include "core/groups/timeline/departures.h"

#include "core/groups/events/undated_time.h"

#include <array>

namespace brokerscope {

bool isSilence(GroupReason reason) {
    return reason == GroupReason::SessionTimeout || reason == GroupReason::EitherTimeout;
}

bool isFailure(GroupReason reason) {
    return isSilence(reason) || reason == GroupReason::PollTimeout || reason == GroupReason::Fenced;
}

std::string_view reasonLabel(GroupReason reason, bool isOfMember) {
    constexpr auto kReasonLabels = std::to_array<std::string_view>(
        {"unknown", "joined", "left", "timed out", "stopped polling", "fenced", "static member replaced",
         "subscription changed", "topics changed", "configuration changed", "assignor changed", "coordinator moved",
         "protocol migration", "leader rejoined", "rejoined", "probing rebalance", "timed out"});
    static_assert(kReasonLabels.size() == static_cast<std::size_t>(GroupReason::EitherTimeout) + 1);
    return reason == GroupReason::Unknown && isOfMember ? "left or timed out"
                                                        : kReasonLabels.at(static_cast<std::size_t>(reason));
}

bool isFailedDeparture(const GroupIncident& incident) {
    return incident.kind == GroupIncident::Kind::Departure && isFailure(incident.reason);
}

bool isPresentAtEnd(const TimelineSnapshot& timeline, MemberIndex member) {
    if (member == MemberIndex::None) {
        return false;
    }
    const auto& intervals = timeline.lanes.members[static_cast<std::size_t>(member)].intervals;
    return !intervals.empty() && intervals.back().span.toMs > timeline.lastMs;
}

std::ranges::subrange<IncidentList::Iterator> incidentsIn(const TimelineSnapshot& timeline, const LaneSpan& period) {
    const auto first = std::ranges::lower_bound(timeline.incidents, period.fromMs, {}, &GroupIncident::timeMs);
    return {first, std::ranges::upper_bound(first, timeline.incidents.end(), period.toMs, {}, &GroupIncident::timeMs)};
}

// Offsets expire after offsets.retention.minutes, which is at least 1. For a classic group it counts from when the
// group became empty, and for others from each commit.
bool wasDeletedOnRequest(const TimelineSnapshot& timeline, std::int64_t deletedMs) {
    constexpr std::int64_t kMinRetentionMs = 60'000;
    const std::int64_t recentMs = deletedMs - kMinRetentionMs;
    if (isUndated(deletedMs)) {
        return false;
    }
    const auto& states = timeline.lanes.states;
    if (const std::size_t at = firstEndingAfter(states, deletedMs - 1); at > 0 && at < states.size()) {
        const bool hadMembers = states[at - 1].state != "Empty" && !states[at - 1].state.empty();
        if (states[at].type == GroupType::Classic && hadMembers && states[at].span.fromMs > recentMs) {
            return true;
        }
    }
    const auto& marks = timeline.lanes.marks;
    const auto first = std::ranges::upper_bound(marks, recentMs, {}, &LaneMark::timeMs);
    const auto end = std::ranges::lower_bound(first, marks.end(), deletedMs, {}, &LaneMark::timeMs);
    return std::ranges::find(first, end, LaneMark::Kind::Committed, &LaneMark::kind) != end;
}

}  // namespace brokerscope
