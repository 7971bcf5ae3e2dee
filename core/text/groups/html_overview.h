#pragma once

#include "core/text/groups/event_sentences.h"

#include <string_view>

namespace brokerscope {

// The parts of the HTML report that show all groups on one time axis, and events. Every text stays text.

struct HtmlLane {
    SharedTimeline timeline;  // not null
    GroupLag lag = {};        // the latest reading, or a gap
};

extern const std::string_view kOverviewStyle;  // CSS

// A lane for the brokers, one for each group in that order, and the events that are not routine. The brokers are known
// in those periods. Empty: no group has times.
std::string overviewHtml(std::span<const HtmlLane> lanes, std::vector<EventSentence> brokers,
                         std::span<const LaneSpan> brokersKnown);
// A table; empty if there are none.
std::string eventsHtml(std::span<const EventSentence> events, bool namesGroups);

std::string htmlText(std::string_view text);
// "2026-11-30 10:41:07.204"; empty: not known.
std::string htmlTime(std::int64_t timeMs);

}  // namespace brokerscope
