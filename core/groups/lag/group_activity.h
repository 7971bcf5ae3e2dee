#pragma once

#include "core/groups/lag/lag_status.h"
#include "core/groups/timeline/timeline_snapshot.h"

namespace brokerscope {

// A stretch of a group's lane in the view of all groups. Times are ms since 1970.
struct ActivitySpan {
    // In the order of drawing.
    enum class Kind : std::uint8_t { NoMembers, Members, Commit, Unknown, Growing, Stalled, Silent, Rebalance };

    Kind kind = Kind::Unknown;
    std::int64_t fromMs = 0;
    std::int64_t toMs = kStillGoing;

    bool operator==(const ActivitySpan&) const = default;
};

// Sorted by kind and time. Time that none of them covers is unknown too. `lag` is the latest reading, or a gap.
std::vector<ActivitySpan> groupActivity(const TimelineSnapshot& timeline, const GroupLag& lag);

// Whether nothing is known of the members during a gap. Records explain one that only the polls had, once it is over.
bool hidesMembers(const TimelineSnapshot& timeline, const BlindInterval& gap);

// The silent members of that reading which are still in the group, and have not committed since.
std::vector<SilentMember> stillSilentMembers(const TimelineSnapshot& timeline, const GroupLag& lag);

}  // namespace brokerscope
