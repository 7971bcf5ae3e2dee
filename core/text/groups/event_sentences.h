#pragma once

#include "core/groups/lag/lag_status.h"
#include "core/investigation/events/investigation_event.h"

namespace brokerscope {

// All that there is to say of an event: its conclusion, what the members did, and how long partitions paused. The text
// is not escaped (see group_labels.h). `timeline` is that of its group, or null.
std::string eventMessage(const InvestigationEvent& event, const TimelineSnapshot* timeline);
// The events with those messages, for where the timeline is not at hand.
ConcludedEvents withWholeMessages(ConcludedEvents events, const TimelineSnapshot& timeline);

// "c-2 has not committed for 31 s; it usually does every 2.0 s. If it has died, the broker removes it in about 14 s."
std::string silenceSentence(const SilentMember& member, std::int64_t nowMs);

}  // namespace brokerscope
