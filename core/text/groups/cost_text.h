#pragma once

#include "core/investigation/events/investigation_event.h"
#include "core/text/groups/group_event_text.h"

namespace brokerscope {

// The figures of events and ranges in words. A bound is marked with ≥ or ≤, and an unknown figure is empty.

std::string pauseLabel(const Figure& ms);           // "62 s", "≥ 4.0 s"
std::string countFigureLabel(const Figure& count);  // "4,875"
// "Both members", "All 16 members"
std::string allLabel(std::size_t count, std::string_view noun);
// Whether no partition can have paused.
bool isFree(const UnreadCost& cost);

// "All 120 partitions paused, for up to 62 s", without a full stop. Empty: none did, or that is unknown.
// `peak` is the most that paused at once, or 0; it is named if that was at most half of them.
std::string pauseHeadline(const TimelineSnapshot& timeline, const UnreadCost& cost, std::size_t peak = 0);
// "Total pause 1 h 38 min, peak lag 4,875." Empty: it has neither figure.
std::string costLine(const InvestigationEvent& event);
// "It cost 5.8 times as much as the deployment of 10:20:34." Empty: there is nothing to compare it with.
std::string comparisonText(const InvestigationEvent& event, const EventTextOptions& options = {});

}  // namespace brokerscope
