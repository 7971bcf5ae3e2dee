#pragma once

#include "core/groups/timeline/timeline_snapshot.h"

#include <cstdint>
#include <vector>

namespace brokerscope {

// A member that is in the group, and which interval of its lane tells how.
struct MemberAt {
    MemberIndex member = MemberIndex::None;
    std::uint32_t interval = 0;

    bool operator==(const MemberAt&) const = default;
};
// Those in the group at the moment, in the order of their lanes, by halving in each. Nobody before the first event or
// in a total blind period.
std::vector<MemberAt> membersAt(const TimelineSnapshot& timeline, std::int64_t timeMs);

// Before the first event, or while no source could see.
bool isBlindAt(const TimelineSnapshot& timeline, std::int64_t timeMs);

struct AssignmentDifference {
    PartitionIndex partition = PartitionIndex::None;
    std::vector<MemberIndex> before;  // owners; several in share groups alone
    std::vector<MemberIndex> after;
};
// Partitions whose owners differ, in the order of their lanes. A static member that came back is the same owner.
std::vector<AssignmentDifference> differences(const TimelineSnapshot& timeline, std::int64_t fromMs, std::int64_t toMs);

// What differs between what a member has and its target, now.
struct TargetDifference {
    MemberIndex member = MemberIndex::None;
    SharedAssignment toRevoke;  // never null
    SharedAssignment toTake;
};
// Of one member. Both are empty where it has what it is to have, or no target is known.
TargetDifference targetDifference(MemberIndex member, const MemberInterval& as);

}  // namespace brokerscope
