#pragma once

#include "core/groups/lag/offset_series.h"

#include <set>

namespace brokerscope {

// Some applications commit the offset of the record that they have processed instead of the next one. Their last record
// then looks like one on which they fail. The difference is in the earlier commits: a correct consumer reaches the log
// end whenever the topic is quiet, and such a one rests one record before it. Times are ms since 1970.

// What the commits of one partition show. A value.
struct CommitEvidence {
    std::int64_t reachedEndMs = -1;       // the latest commit that covered all records; -1: none is known
    std::vector<OffsetPoint> rests = {};  // commits that followed their own record, and waited for the next
    bool isAtLastRecord = false;          // the present commit is that of the last record

    // Compares commits with the log ends of the same clock, which ascend. `tail` is the number of offsets from the last
    // record to the log end: 2 if a transaction marker follows it. A rest must be seen to last for `minRestMs`.
    void add(std::span<const OffsetPoint> commits, std::span<const OffsetPoint> ends, std::int64_t tail,
             std::int64_t minRestMs);
};

enum class CommitHabit : std::uint8_t {
    Unknown,
    NextOffset,  // as it should be
    OffByOne
};

// From the partitions of one topic in one group.
CommitHabit commitHabit(std::span<const CommitEvidence> partitions);

// Whether a record's timestamp shows that it was not there yet at a commit.
bool isWrittenAfter(std::int64_t timestampMs, std::int64_t commitMs);

// The least `minRestMs` for commits whose times are exact.
inline constexpr std::int64_t kMinExactRestMs = 250;

// The times at which the log ends would decide the habit, for commits whose times are exact.
std::set<std::int64_t> habitProbeTimes(std::span<const OffsetPoint> commits);

}  // namespace brokerscope
