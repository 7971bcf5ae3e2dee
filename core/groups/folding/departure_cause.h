#pragma once

#include "core/groups/folding/trigger_finder.h"

namespace brokerscope {

class TriggerFinder;

// A coordinator writes the same records whether a member leaves or times out. What differs is the silence before:
//
//   left             too short for either timeout
//   session timeout  about session.timeout.ms, also if counted from when a new coordinator took over
//   poll timeout     about max.poll.interval.ms; a static member's session has to expire after that
//
// Silence counts only for a member that was active at a steady rate, and not if the others paused too: then the topic
// was idle, or a classic rebalance waited for one of them. A member whose requests are seen is also seen leaving.
// The member departed between `fromMs` and `toMs`. The reason is Unknown if none fits, and EitherTimeout if both
// timeouts do. No other code infers a timeout from a silence, except where lag shows that records waited.
TriggerFinder::Guess inferDeparture(const TimelineState& state, const MemberCell& member, std::int64_t fromMs,
                                    std::int64_t toMs);

// Takes the silence that ends at `timeMs`. A member's longest silence is forgotten once it has not recurred for long.
// The time in which an eager rebalance may have waited for a dead member says nothing about its usual rate.
void noteSilence(const TimelineState& state, MemberCell& member, std::int64_t timeMs);
// Takes a member that departed at `timeMs`, for noteSilence().
void noteExpiredSession(TimelineState& state, const MemberCell& member, std::int64_t timeMs);

// A record of a new leader epoch shows that another coordinator has taken over.
void noteCoordinatorChange(TimelineState& state, const GroupEvent& event);

// Whether the member's application may have stopped polling for max.poll.interval.ms before `timeMs`.
bool mayHaveStalled(const TimelineState& state, const MemberCell& member, std::int64_t timeMs);
// The known owners of the partitions in one batch of commits. Since Kafka 4.0, the commits of several members may share
// a batch.
std::vector<MemberIndex> committersOf(TimelineState& state, const Assignment& partitions);
void noteCommit(const TimelineState& state, MemberCell& member, const OffsetsCommitted& commit, std::int64_t timeMs);
// Counts a commit as the member's activity. False: its own traffic has shown that commit already.
bool creditCommit(TimelineState& state, TriggerFinder& triggers, const GroupEvent& event,
                  const OffsetsCommitted& commit, MemberIndex member);

}  // namespace brokerscope
