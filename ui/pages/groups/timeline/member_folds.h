#pragma once

#include "core/groups/timeline/timeline_snapshot.h"

#include <string>
#include <vector>

namespace brokerscope {

// A group that has had no more members in all is drawn with a colour for each.
inline constexpr std::size_t kMaxUnfoldedMembers = 6;

// Members that came together, such as the pods of one replica set. Each has a line, and the lines change their order
// at `splitMs`, when the fold is fullest. Both its arrival and its departure therefore look like a staircase.
struct MemberFold {
    std::string stem;           // what their names begin with; empty: they have only an event in common
    std::int64_t sinceMs = -1;  // the first join, in ms since 1970; -1: before the observation began
    LaneSpan life;
    std::int64_t splitMs = 0;
    std::vector<std::uint32_t> byJoin;       // positions in GroupLanes::members; not empty
    std::vector<std::uint32_t> byDeparture;  // the same members
};

struct MemberFolds {
    std::vector<MemberFold> list;             // by their first join
    std::string prefix;                       // that all names share, with its separator: "enricher-"
    std::vector<std::uint32_t> ownRows = {};  // the present members, which are in no fold if they are few
};

// By the stem of the members' names, or by the event that brought them if the names have a single stem or none. Empty
// for a group of at most kMaxUnfoldedMembers.
MemberFolds memberFolds(const TimelineSnapshot& timeline);

}  // namespace brokerscope
