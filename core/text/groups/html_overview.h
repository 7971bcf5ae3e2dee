#pragma once

#include "core/text/groups/event_sentences.h"

#include <string_view>

namespace brokerscope {

// The parts of the HTML report that show all groups on one time axis, and events. Every text stays text.

struct HtmlLane {
    SharedTimeline timeline;  // not null
    LagHistory lags = {};
    ConcludedEvents events = {};  // with whole messages

    GroupLag latestLag() const { return lags.empty() ? GroupLag() : lags.back(); }
};

extern const std::string_view kOverviewStyle;  // CSS

// What happened: of one group all events, and of several those that are not routine, with the brokers' events.
std::string summaryHtml(std::span<const HtmlLane> lanes, std::span<const InvestigationEvent> brokers);
// A lane for the brokers, and one for each group in that order. The brokers are known in those periods. Empty: no
// group has times.
std::string overviewHtml(std::span<const HtmlLane> lanes, std::span<const InvestigationEvent> brokers,
                         std::span<const LaneSpan> brokersKnown);
// A table; empty if there are none.
std::string eventsHtml(std::span<const InvestigationEvent> events);

std::string htmlText(std::string_view text);
// "2026-11-30 10:41:07.204"; empty: not known.
std::string htmlTime(std::int64_t timeMs);

}  // namespace brokerscope
