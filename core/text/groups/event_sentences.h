#pragma once

#include "core/groups/lag/lag_status.h"
#include "core/groups/timeline/timeline_snapshot.h"
#include "core/investigation/findings/finding.h"

#include <span>

namespace brokerscope {

// One thing that happened, with its harm, as the window, the reports and bscope show it. Times are ms since 1970. The
// texts are not escaped (see group_labels.h).
struct EventSentence {
    std::int64_t fromMs = 0;
    std::int64_t toMs = 0;  // kStillGoing: it lasts
    std::string message;
    Severity severity = Severity::Note;
    bool isRoutine = false;  // the view of all groups leaves it out
    bool isCoordinatorMove = false;
    std::string group = {};     // empty: it is about the cluster
    std::string memberId = {};  // empty: it is about no single member
    std::string caption = {};   // of a broker's event, for its lane

    bool operator==(const EventSentence&) const = default;
};

// Which events of a timeline are wanted.
struct EventQuery {
    std::size_t max = SIZE_MAX;          // the latest
    std::int64_t untilMs = kStillGoing;  // that began by then
    bool omitsRoutine = false;           // other than moves of the coordinator
};

// All of these are newest first.

// The latest `max` of a group. `lag` is its latest reading, or a gap.
std::vector<EventSentence> groupEvents(const TimelineSnapshot& timeline, const GroupLag& lag,
                                       std::size_t max = SIZE_MAX);
// Its two parts: what the timeline shows, and what the lag shows.
std::vector<EventSentence> timelineEvents(const TimelineSnapshot& timeline, const EventQuery& query);
std::vector<EventSentence> lagEvents(const TimelineSnapshot& timeline, const GroupLag& lag);
// One for each episode of the findings about brokers, with what the groups did meanwhile.
std::vector<EventSentence> brokerEvents(std::span<const Finding> findings, std::span<const SharedTimeline> timelines);
// Adds an event for each time at which several coordinators moved outside those events. It is all that the records of
// __consumer_offsets show of an orderly restart.
void addCoordinatorMoves(std::vector<EventSentence>& ofBrokers, std::span<const EventSentence> ofGroups);
void sortNewestFirst(std::vector<EventSentence>& events, std::size_t max = SIZE_MAX);

// "c-2 has not committed for 31 s; it usually does every 2.0 s. If it has died, the broker removes it in about 14 s."
std::string silenceSentence(const SilentMember& member, std::int64_t nowMs);

}  // namespace brokerscope
