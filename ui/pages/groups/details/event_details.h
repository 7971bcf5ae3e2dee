#pragma once

#include "core/text/groups/event_sentence.h"
#include "ui/pages/groups/details/selection_details.h"

#include <span>

namespace brokerscope {

// The finding that belongs to the event: of those with an episode that overlaps it, the closest. Null: there is none,
// or the event is harmless.
const Finding* findingOfEvent(const EventSentence& event, std::span<const Finding> findings);

// Its cost, cause and comparison, and the advice of `finding`, which may be null.
SelectionDetails eventDetails(const EventSentence& event, const Finding* finding);
// The members that timed out or were fenced in it. Without rows: none did.
SelectionDetails failureDetails(const TimelineSnapshot& timeline, const EventSentence& event, const Finding* finding);
// The record, exchange or log line that shows it best.
std::optional<EventEvidence> evidenceOfEvent(const TimelineSnapshot& timeline, const EventSentence& event,
                                             const Finding* finding);

// Of a selected period, of which `figures` has the times, the headline, the rebalances, the cost and the peak lag.
SelectionDetails rangeDetails(const EventSentence& figures);

}  // namespace brokerscope
