#pragma once

#include "core/groups/events/group_lanes.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// Rules that hold whatever happens to a group. What a source did not see is no violation: a jump of states between two
// polls is a blind period.
// Stored files depend on these numbers.
enum class GroupRule : std::uint8_t {
    OneOwner = 0,            // two members own an active partition at one time; not in share groups
    StateTransition = 1,     // observed without a gap, and none that the protocol has
    MemberTransition = 2,    // UNREVOKED -> UNREVOKED, STABLE, UNRELEASED; …
    EpochBackwards = 3,      // group epoch, generation, assignment epoch or member epoch of one member
    AssignmentAhead = 4,     // assignment epoch above group epoch
    MemberAhead = 5,         // member epoch above group epoch
    RevokedNotOwned = 6,     // told to revoke what it did not have
    UnrevokedAdvanced = 7,   // the epoch rose while it still had to revoke
    AssignedNotInTarget = 8  // at the assignment epoch, STABLE, with what its target lacks
};
std::string_view groupRuleName(GroupRule rule);      // "oneOwner"
std::string_view groupRuleSentence(GroupRule rule);  // "A partition has one owner at any time."

struct Violation {
    GroupRule rule = GroupRule::OneOwner;
    std::int64_t timeMs = 0;
    PartitionIndex partition = PartitionIndex::None;
    MemberIndex member = MemberIndex::None;
    MemberIndex other = MemberIndex::None;
    std::string found;  // "orders-3: c-1 until 10:41:07.204, c-3 from 10:41:07.190"
    std::vector<EventEvidence> evidence;
};

// Whether a group of the type may come from one state to the other (ClassicGroupState and the states of the others).
// Words that are not known may follow anything: true. Equal ones: true.
bool mayFollow(GroupType type, std::string_view from, std::string_view to);
// The same of a member's record. `isNewTarget`: another target was computed in between.
bool mayFollow(Reconciliation from, Reconciliation to, bool isNewTarget);

}  // namespace brokerscope
