#pragma once

#include "core/groups/lag/lag_episodes.h"
#include "core/groups/lag/lag_status.h"
#include "core/groups/timeline/timeline_snapshot.h"
#include "core/groups/timeline/unread_partitions.h"

namespace brokerscope {

// A stretch of a group's lane in the view of all groups. Times are ms since 1970.
struct ActivitySpan {
    // In the order of drawing. Paused and Stalled: partitions were not read, harmlessly or not.
    enum class Kind : std::uint8_t { NoMembers, Members, Commit, Unknown, Growing, Paused, Stalled };

    Kind kind = Kind::Unknown;
    std::int64_t fromMs = 0;
    std::int64_t toMs = kStillGoing;

    bool operator==(const ActivitySpan&) const = default;
};

// Sorted by kind and time. Time that none of them covers is unknown too. `lag` is the latest reading, or a gap.
std::vector<ActivitySpan> groupActivity(const TimelineSnapshot& timeline, const GroupLag& lag);

// unreadPartitions() with what only the lag shows: stuck partitions, those of a member that has fallen silent, and
// that a stop left records waiting. Never null. It costs a copy if the lag adds something.
std::shared_ptr<const UnreadPartitions> unreadWithLag(const TimelineSnapshot& timeline, const GroupLag& lag);
// For each part of an episode, the period in which its partition was not read, or was read too slowly.
std::vector<UnreadPeriod> periodsOfEpisode(const TimelineSnapshot& timeline, const LagEpisode& episode);

// Whether nothing is known of the members during a gap. Records explain one that only the polls had, once it is over.
bool hidesMembers(const TimelineSnapshot& timeline, const BlindInterval& gap);

// The silent members of that reading which are still in the group, and have not committed since.
std::vector<SilentMember> stillSilentMembers(const TimelineSnapshot& timeline, const GroupLag& lag);

}  // namespace brokerscope
