#pragma once

#include "core/groups/folding/timeline_state.h"

namespace brokerscope {

// Adds the mark and incident of a commit that is a reset (ResetRule) or goes backwards, at the present moment. A reset
// has one mark however many requests it takes, and loses it if later commits show that it is none.
void recordCommitMoves(TimelineState& state, const GroupEvent& event, const OffsetsCommitted& commit,
                       MemberIndex member);

// For LaneMark::partitions. Equal ones share their memory.
SharedAssignment partitionsOfMark(const TimelineState& state, const OffsetsCommitted& commit);

}  // namespace brokerscope
