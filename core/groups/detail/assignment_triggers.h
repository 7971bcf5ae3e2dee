#pragma once

#include "core/groups/timeline_state.h"

namespace brokerscope {

// A trigger of a classic rebalance that only a member's new status shows: partitions were added, or Connect's
// configuration changed. Call it before the status is applied.
std::optional<TriggerHint> triggerInStatus(TimelineState& state, const GroupEvent& event, const MemberStatus& status,
                                           MemberIndex member);

}  // namespace brokerscope
