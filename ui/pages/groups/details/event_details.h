#pragma once

#include "core/investigation/events/investigation_event.h"
#include "ui/pages/groups/details/selection_details.h"

#include <span>

namespace brokerscope {

// The conclusion, the comparison and the advice. `timeline` is that of its group, or null.
SelectionDetails eventDetails(const InvestigationEvent& event, const TimelineSnapshot* timeline);
// The members that timed out or were fenced in it. Without rows: none did.
SelectionDetails failureDetails(const TimelineSnapshot& timeline, const InvestigationEvent& event);
// The record, exchange or log line that shows it best.
std::optional<EventEvidence> evidenceOfEvent(const TimelineSnapshot& timeline, const InvestigationEvent& event);

// Of a selected period, of which `figures` has the times, the caption, the rebalances, the cost and the peak lag.
SelectionDetails rangeDetails(const InvestigationEvent& figures);

}  // namespace brokerscope
