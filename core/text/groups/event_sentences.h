#pragma once

#include "core/groups/lag/lag_status.h"
#include "core/text/groups/event_sentence.h"

#include <span>

namespace brokerscope {

// Which events of a timeline are wanted.
struct EventQuery {
    std::size_t max = SIZE_MAX;          // the latest
    std::int64_t untilMs = kStillGoing;  // that began by then
    bool omitsRoutine = false;           // other than loops and moves of the coordinator
};

// All of these are newest first.

// The latest `max` of a group. The last of `lags` is its latest reading, or a gap.
std::vector<EventSentence> groupEvents(const TimelineSnapshot& timeline, const LagHistory& lags,
                                       std::size_t max = SIZE_MAX);
// Its two steps: what the timeline shows, and then what the lag adds. An episode in which the group was stopped becomes
// a part of the event that stopped it.
std::vector<EventSentence> timelineEvents(const TimelineSnapshot& timeline, const EventQuery& query);
void addLagEvents(std::vector<EventSentence>& events, const TimelineSnapshot& timeline, const LagHistory& lags);
// The highest total lag in that period, or in the reading after it, because lag shows a pause late.
Figure peakLag(const LagHistory& lags, std::int64_t fromMs, std::int64_t toMs);
// One for each episode of the findings about brokers, with what the groups did meanwhile.
std::vector<EventSentence> brokerEvents(std::span<const Finding> findings, std::span<const SharedTimeline> timelines);
// Adds an event for each time at which several coordinators moved outside those events. It is all that the records of
// __consumer_offsets show of an orderly restart.
void addCoordinatorMoves(std::vector<EventSentence>& ofBrokers, std::span<const EventSentence> ofGroups);
void sortNewestFirst(std::vector<EventSentence>& events, std::size_t max = SIZE_MAX);

// "c-2 has not committed for 31 s; it usually does every 2.0 s. If it has died, the broker removes it in about 14 s."
std::string silenceSentence(const SilentMember& member, std::int64_t nowMs);

}  // namespace brokerscope
