#pragma once

#include "core/investigation/events/investigation_event.h"
#include "core/text/groups/group_event_text.h"

#include <span>

namespace brokerscope {

struct GroupLag;

// What happened in a period, for a ticket: the events, oldest first, with their start, end, cost and cause.
struct EventSummary {
    struct Entry {
        std::string title;               // "10:27:04 to 10:28:15: Deployment, timeouts"
        std::vector<std::string> lines;  // whole sentences
        Severity severity = Severity::Note;
    };

    std::string title;
    std::vector<std::string> notes;  // on the whole period: its cost, and what is left out
    std::vector<Entry> entries;
};

// Of one group's events that overlap the period, whose end may be kStillGoing. `lag` is its latest reading, or a gap.
EventSummary groupEventSummary(const TimelineSnapshot& timeline, const GroupLag& lag,
                               std::span<const InvestigationEvent> events, const LaneSpan& period,
                               const EventTextOptions& options = {});
// Of exactly these events, which may be of several groups and of brokers. Their messages must be whole.
EventSummary eventSummary(std::string title, std::span<const InvestigationEvent> events, bool namesGroups,
                          const EventTextOptions& options = {});

// Every text stays text.
std::string summaryMarkdown(const EventSummary& summary);

}  // namespace brokerscope
