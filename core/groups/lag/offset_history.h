#pragma once

#include "core/groups/lag/cluster_clock.h"
#include "core/groups/lag/commit_habit.h"
#include "core/groups/lag/log_probes.h"
#include "core/groups/lag/progress_verdicts.h"
#include "core/storage/consumer_offsets/group_record.h"

namespace brokerscope {

// What the records of __consumer_offsets and our readings show of one group in one partition. The records' times are
// by the coordinator's clock, and all others by ours. Times are ms since 1970; -1 in a result is unknown. A value.
class OffsetHistory {
public:
    // Records before `completeSinceMs` may have been removed.
    void addCommit(std::int64_t timeMs, std::int64_t offset, const RecordPlace& record, std::int64_t completeSinceMs);
    void dropCommits();
    // `isTopicFresh`: some partition of the topic has a record whose timestamp is the time of this reading.
    void addReading(std::int64_t timeMs, const PartitionOffsets& reading, bool isTopicFresh);
    // The readings so far give no rates together with later ones. Those of a commit that stands still remain.
    void dropReadingsOfProgress(std::int64_t nowMs);
    void trim(std::size_t maxPoints);  // drops the oldest

    // All of it by our clock, up to the latest reading. `recordsSinceMs`: every commit since then was added, or -1.
    ProgressSeries series(const PartitionOffsets& reading, ClockOffset clock, std::int64_t recordsSinceMs) const;
    // The offsets from the group's offset to the log end, if they are just one record and perhaps its marker; else 0.
    std::int64_t lastRecordTail(const PartitionOffsets& reading) const;
    // See CommitEvidence::add() for `tail`.
    CommitEvidence commitEvidence(const PartitionOffsets& reading, std::int64_t tail) const;

    const OffsetSeries& recorded() const { return m_recorded; }
    const OffsetSeries& polled() const { return m_polled; }
    const OffsetSeries& ends() const { return m_ends; }
    const OffsetSeries& starts() const { return m_starts; }
    // The log end at that time as the timestamps give it, if that time was looked up.
    std::int64_t stampedEnd(std::int64_t timeMs) const;
    bool tracksArrival() const { return m_tracksArrival; }  // the timestamps do
    // Of the latest probe; without what the readings since have outdated.
    const PartitionLog& log() const { return m_log; }

    // These count a repeated offset as a commit too.
    const RecordPlace& lastCommit() const { return m_lastCommit; }
    std::int64_t lastCommitMs(ClockOffset clock) const;
    const CommitIntervals& intervals() const;

private:
    void addProbe(std::int64_t timeMs, const PartitionOffsets& reading, bool isTopicFresh);
    OffsetSeries mergedCommits(ClockOffset clock, std::int64_t recordsSinceMs) const;
    void dateUnreadRecord(const UnreadRecord& record, ClockOffset clock, ProgressSeries& series) const;
    void dateTransaction(ClockOffset clock, ProgressSeries& series) const;

    OffsetSeries m_recorded;
    CommitIntervals m_recordedIntervals;
    RecordPlace m_lastCommit;
    OffsetSeries m_polled;
    CommitIntervals m_polledIntervals;
    OffsetSeries m_ends;
    OffsetSeries m_starts;
    std::map<std::int64_t, std::int64_t> m_stampedEnds;
    bool m_tracksArrival = false;
    PartitionLog m_log;
    std::int64_t m_probedPosition = -1;
    std::int64_t m_probedEnd = -1;
};

// What the records show of a group's commits in all partitions, by the coordinator's clock.
struct RecordedCommits {
    std::int64_t firstMs = -1;
    std::int64_t lastMs = -1;
    std::vector<CommitPause> pauses = {};  // the longest few between two commits, the longest first; without offsets
    std::int64_t sinceMs = -1;             // none since then is missing; -1: any may be
    std::int64_t shiftMs = 0;              // what the timeline adds to these times
    std::int64_t maxAheadMs = INT64_MAX;   // our clock, of that one: a record is seen after it is written
    std::int32_t partition = -1;           // of __consumer_offsets
    bool isCompacted = false;
    bool followsGap = false;  // it had committed before records that are missing
};

struct GroupHistory {
    std::map<TopicAndPartition, OffsetHistory> partitions = {};
    RecordedCommits commits = {};
    std::int64_t firstReadingMs = -1;
    std::optional<std::int64_t> clockAheadMs = {};  // at the latest verdict that knew it
    std::int64_t heldUntilMs = -1;  // the last reading in which a transaction had held a commit for long
    std::shared_ptr<const LagEpisodes> episodes = {};   // null: none
    std::shared_ptr<const OddRecords> oddRecords = {};  // also the inspections that found nothing; null: none
    // The topics in which the group commits off by one, with their `tail` (see CommitEvidence).
    std::map<std::string, std::int64_t> offByOneTopics = {};

    const OffsetHistory& of(const std::string& topic, std::int32_t partition) const;  // an empty one if it has none
};

}  // namespace brokerscope
