#pragma once

#include "core/groups/folding/timeline_state.h"

namespace brokerscope {

// These add a timeline's incidents, with their marks and events, at the present moment.

// The member's cell already has the reason.
void recordDeparture(TimelineState& state, MemberIndex member);
// The cell has a better reason for the member's latest departure.
void correctDeparture(TimelineState& state, MemberIndex member);
// Adds the event's LogDetails to the latest departure of the member.
void recordLoggedDeparture(TimelineState& state, const GroupEvent& event, MemberIndex member);
void recordRefusal(TimelineState& state, const GroupEvent& event, const MemberRefused& refused);
// Returns the details of the deletion. Lost offsets become an incident only if the group returns.
std::string recordDeletion(TimelineState& state, const GroupEvent& event, const GroupGone& gone);
void recordReturn(TimelineState& state, const GroupEvent& event);

// The recently departed member whose requests used that connection; None if there is none.
MemberIndex departedOn(TimelineState& state, std::uint32_t connection);
// Marks the topics that have come with a new id, unless Metadata has shown that already. Returns the marks' words.
std::vector<std::string> recordRecreatedTopics(TimelineState& state, const EventEvidence& evidence);

}  // namespace brokerscope
