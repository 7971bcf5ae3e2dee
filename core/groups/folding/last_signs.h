#pragma once

#include "core/groups/folding/timeline_state.h"

namespace brokerscope {

// The fold stores until when members were reading, because the marks of old commits are dropped.

// Of a member that departs in this moment, once its reason is set.
LastSign lastSignOfDeparted(const TimelineState& state, const MemberCell& member);
// For Rebalance::lastCommits of the open rebalance.
std::vector<std::pair<MemberIndex, LastSign>> lastCommitsOfMembers(const TimelineState& state);

}  // namespace brokerscope
