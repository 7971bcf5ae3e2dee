#pragma once

#include "core/groups/lag/commit_habit.h"
#include "core/groups/lag/progress_verdicts.h"
#include "core/investigation/findings/seen_at.h"

namespace brokerscope {

// The commits and log ends that a consumer's traffic shows of one partition. It supplies judgeProgress() with their
// series, and words its verdict with the exchanges as evidence. A value.
class WireOffsets {
public:
    void offsetFetched(SeenAt at, std::int64_t offset);
    void committed(SeenAt at, std::int64_t offset);
    // `end` is the last offset that the consumer may read, plus one. Offsets below `recordsEnd` are known to end with a
    // record, or have not been fetched; -1: the Fetch does not show that.
    void fetched(SeenAt at, std::int64_t end, std::int64_t recordsEnd);
    // A response brought all records that the consumer may read, which end at `recordsEnd`; -1: it brought only some.
    void received(std::int64_t timeMs, std::int64_t recordsEnd);

    std::int64_t committedOffset() const { return m_commits.last().offset; }
    std::int64_t lastSeenMs() const { return std::max(m_lastCommit.timeMs, m_lastFetch.timeMs); }
    ProgressSeries series(CommitHabit habit = CommitHabit::Unknown) const;
    CommitEvidence commitEvidence() const;
    Occurrence lastCommit() const { return occurrenceOf(m_lastCommit.timeMs, {m_advanced}, {}); }

    struct Context {
        FindingSubject subject;
        std::int32_t partition = -1;
        std::int64_t nowMs = 0;  // of the verdict
        std::string memberId = {};
        std::string memberName = {};
        SeenAt heartbeat = {};    // that member's last one
        std::string marker = {};  // see markerText()
    };
    void report(const ProgressVerdict& verdict, const Context& context, FindingTallies& tallies) const;

private:
    struct LagSample {
        SeenAt at = {};
        std::int64_t offset = -1;
        std::int64_t end = -1;

        std::int64_t lag() const { return end - offset; }
    };

    void reportStall(const std::string& name, std::int64_t stalledMs, const Context& context,
                     FindingTallies& tallies) const;

    OffsetSeries m_commits;
    OffsetSeries m_ends;
    OffsetSeries m_receivedEnds;  // by the times of the responses
    CommitIntervals m_intervals;
    std::int64_t m_recordsEnd = -1;
    std::int64_t m_startOffset = -1;  // from OffsetFetch
    bool m_hasCaughtUp = false;       // a commit has covered all that was fetched
    SeenAt m_advanced;
    SeenAt m_lastCommit;
    SeenAt m_lastFetch;
    SeenAt m_pauseStart;  // the commits around the longest pause
    SeenAt m_pauseEnd;
    LagSample m_lowestLag;  // since the consumer last kept up
    LagSample m_latestLag;
};

}  // namespace brokerscope
