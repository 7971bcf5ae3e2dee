#pragma once

#include "core/groups/folding/timeline_state.h"

namespace brokerscope {

// The observation gaps of a timeline's sources.

void takeBlind(TimelineState& state, const GroupEvent& event, const SourceBlind& blind);
// Ends the open gap of the event's source. If none is open, it adds one.
void endBlind(TimelineState& state, const GroupEvent& event, std::int64_t fromMs, const std::string& why);
// The gap ends with `event`.
void addGap(TimelineState& state, const GroupEvent& event, std::int64_t fromMs, bool isTotal, const std::string& why);
// A file that ends in a rebalance does not show that the rebalance lasted until a later source begins.
void noteGapBeforeSource(TimelineState& state, const GroupEvent& event);
// The gap of one source hides nothing once another source reports.
void updateOpenGaps(TimelineState& state);
// No other source that sees members has reported and is still observing.
bool isOnlyEye(const TimelineState& state, std::size_t source);

}  // namespace brokerscope
