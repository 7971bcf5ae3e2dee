#pragma once

#include "core/groups/timeline/timeline_snapshot.h"

#include <optional>

namespace brokerscope {

// What the commits in a timeline show about progress. Times are ms since 1970.

// The intervals between commits in the five minutes before some commit.
struct CommitRhythm {
    std::int64_t usualMs = 0;  // the median
    std::int64_t longMs = 0;   // the second longest: what has happened twice is a habit
};

// Up to the mark at `position`, of one member or of the whole group. Nothing: there are too few commits.
std::optional<CommitRhythm> commitRhythm(const GroupLanes& lanes, std::size_t position,
                                         std::optional<MemberIndex> member = {});

// A period in which nobody in a group committed.
struct CommitGap {
    std::int64_t fromMs = 0;
    std::int64_t toMs = 0;  // the end of the timeline if there was no further commit
    bool hasResumed = false;
    bool isUnusual = false;

    std::int64_t lengthMs() const { return toMs - fromMs; }
};

// The longest gap that overlaps the period. It is unusual if it lasts `minMs` and is far beyond the group's rhythm.
// Nothing: the commits of that time were not followed, or there were none before.
std::optional<CommitGap> longestCommitGap(const TimelineSnapshot& timeline, const LaneSpan& period, std::int64_t minMs);

// Whether commits may be missing from the timeline in that period.
bool mayLackCommits(const TimelineSnapshot& timeline, const LaneSpan& period);

}  // namespace brokerscope
