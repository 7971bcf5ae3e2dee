#pragma once

#include "core/groups/events/log_details.h"
#include "core/groups/folding/timeline_state.h"
#include "core/groups/folding/trigger_finder.h"

namespace brokerscope {

// Whether the event is a log line about a step of the group that another source has already passed.
bool isOvertakenLine(const TimelineState& state, const GroupEvent& event);

// Call after every event, of any source.
void recordLoggedIncident(TimelineState& state, const GroupEvent& event, const IncidentLogged& logged);
void recordReload(TimelineState& state, const GroupEvent& event);

void applyLogDetails(TimelineState& state, TriggerFinder& triggers, const GroupEvent& event);

inline const EventEvidence& causeOf(const GroupEvent& event) {
    return event.log && event.log->cause.line ? event.log->cause : event.evidence;
}

}  // namespace brokerscope
