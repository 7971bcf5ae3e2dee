#pragma once

#include "core/groups/timeline/timeline_snapshot.h"

#include <ranges>

namespace brokerscope {

// The member stopped sending heartbeats, or may have.
bool isSilence(GroupReason reason);
// The member was removed, or left because it had stopped polling.
bool isFailure(GroupReason reason);
bool isFailedDeparture(const GroupIncident& incident);
// "timed out", "joined". Unknown is "left or timed out" for a member, else "unknown".
std::string_view reasonLabel(GroupReason reason, bool isOfMember);

// False for None. The lanes of a file end just after its last event.
bool isPresentAtEnd(const TimelineSnapshot& timeline, MemberIndex member);

// Both ends belong to the period.
std::ranges::subrange<IncidentList::Iterator> incidentsIn(const TimelineSnapshot& timeline, const LaneSpan& period);

// Whether a group was deleted so soon after its last use that its offsets cannot have expired.
bool wasDeletedOnRequest(const TimelineSnapshot& timeline, std::int64_t deletedMs);

}  // namespace brokerscope
