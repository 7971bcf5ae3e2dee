#pragma once

#include "core/groups/folding/timeline_state.h"

namespace brokerscope {

// A trigger of a classic rebalance that only a member's new status shows: partitions were added, or Connect's
// configuration changed. Call it before the status is applied.
std::optional<TriggerHint> triggerInStatus(TimelineState& state, const GroupEvent& event, const MemberStatus& status,
                                           MemberIndex member);

// Remembers the probing rebalance that a member's assignment schedules, or withdraws. Call it at the end of a moment.
void noteScheduledProbe(TimelineState& state, MemberIndex member);
// The trigger of a classic rebalance that has just been seen to begin, if a probe was due by then.
std::optional<TriggerHint> takeDueProbe(TimelineState& state, const Said& began);

}  // namespace brokerscope
