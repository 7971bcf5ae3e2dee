#pragma once

#include "core/groups/lag/lag_status.h"
#include "core/groups/lag/offset_series.h"

namespace brokerscope {

// A record that has waited for less is no sign of a problem.
inline constexpr std::int64_t kMinBehindMs = 20'000;
inline constexpr std::int64_t kMinStuckRecordMs = 30'000;
// A killed member keeps its partitions for a session, 45 s by default, and its successor has to commit.
inline constexpr std::int64_t kMinSilentOwnerMs = 60'000;
inline constexpr std::int64_t kMinOpenTransactionMs = 30'000;
// By default a coordinator aborts a transaction after 60 s, and looks for those every 10 s.
inline constexpr std::int64_t kMaxUsualTransactionMs = 70'000;
// Timestamps track arrival if the newest one is this close to the time of the reading.
inline constexpr std::int64_t kTimestampToleranceMs = 10'000;

// From when a member owned a partition that another had before, or that it joined for, in ms since 1970.
struct OwnerChange {
    std::int64_t timeMs = 0;
    bool hasLeft = false;  // that member has left the group since, without handing it over
};

// What is known of one partition's offsets over time, all by one clock. Times are ms since 1970; -1 is unknown.
struct ProgressSeries {
    OffsetSeries commits = {};
    OffsetSeries ends = {};
    std::int64_t measuredSinceMs = -1;  // earlier log ends come from timestamps
    bool hasFetchedEnds = false;        // they are known only as of the consumer's own fetches
    std::int64_t intervalMs = -1;       // see CommitIntervals
    std::int64_t risingIntervalMs = -1;
    std::vector<OwnerChange> owners = {};  // ascending
    bool isRestoring = false;              // it is not meant to advance yet
    bool hasOwner = true;
    bool wasStuck = false;  // at this offset, by an earlier verdict

    // The next record.
    std::int64_t unreadOffset = -1;  // -1: nothing waits
    bool isRecord = false;           // it is known to be no transaction marker
    bool isSuspect = false;          // it is unusual, or its consumer fetched it and commits without it
    bool isInOpenTransaction = false;
    std::int64_t arrivedAfterMs = -1;  // beyond what `ends` shows
    std::int64_t arrivedByMs = -1;
    std::int64_t likelyArrivalMs = -1;  // counts once the record has been seen waiting

    std::int64_t ownedSinceMs() const { return owners.empty() ? 0 : owners.back().timeMs; }
    // The time after which a commit is overdue, and at least `minMs`.
    std::int64_t overdueMs(std::int64_t minMs) const;
    // How many members got the partition in that pause, and left the group with it.
    std::int64_t departuresIn(const CommitPause& pause) const;
};

// A period in which the group had consumers.
struct ActivePeriod {
    std::int64_t fromMs = 0;
    std::int64_t toMs = INT64_MAX;
};

enum class Progress : std::uint8_t {
    Current,    // no record has waited for long
    KeepingUp,  // behind, but the lag is not growing
    Undated,    // how long the records have waited is not known
    Silent,     // nothing moves, which may be usual
    Undecided,  // it moves, at a rate that cannot be compared yet
    Growing,
    Stuck,
    Blocked  // by an open transaction
};

struct ProgressVerdict {
    Progress progress = Progress::Current;
    std::int64_t waitedMs = -1;     // the next record has, at least
    std::int64_t maxWaitedMs = -1;  // and at most
    std::int64_t stalledMs = -1;    // records have waited without progress
    std::int64_t growingMs = -1;    // the lag of its consumer has grown
    int failedStarts = 0;           // of the group, or of new owners, since the stall began
    bool isBehind = false;
    double writtenPerMs = -1;
    double readPerMs = -1;
    // The longest pause of the commits, if it is over and was unusual. It was a stall if records waited for a consumer.
    std::optional<CommitPause> pause = {};
    bool wasStalled = false;
    bool wasStallOfNewOwner = false;
    bool wasStopped = false;  // records waited, but there was no consumer; `pause` is then only that time
};

// The verdicts on the partitions of one consumer, whether their offsets come from polls, history or traffic. A slow
// consumer works off one partition after another, so they are judged together. docs/reference/conclusions.md has the
// rules.
std::vector<ProgressVerdict> judgeProgress(std::span<const ProgressSeries> partitions,
                                           std::span<const ActivePeriod> activity, std::int64_t nowMs);

}  // namespace brokerscope
