#pragma once

#include "core/internal_topics/group_record.h"
#include "core/lag/detail/log_probes.h"

namespace brokerscope {

// A commit interval that is assumed until enough commits were seen. It is that of Kafka Streams.
inline constexpr std::int64_t kAssumedCommitIntervalMs = 30'000;

// One group's commits in one partition, and that partition's log ends, over time. Times are ms since 1970; times and
// offsets are never negative, and -1 in a result means unknown. A value.
class OffsetHistory {
public:
    // Of the commits within one such period since 1970, only the last is kept.
    static constexpr std::int64_t kResolutionMs = 10'000;

    struct Point {
        std::int64_t timeMs = -1;
        std::int64_t offset = -1;
    };

    void addCommit(Point commit, const RecordPlace& record);
    // `commitsSinceMs`: addCommit() got every commit since then; -1: it may have missed any.
    void addReading(std::int64_t timeMs, const PartitionOffsets& reading, std::int64_t commitsSinceMs);
    // Drops the oldest.
    void trim(std::size_t maxPoints);

    // The offset that was committed at that time, and since when.
    Point committedAt(std::int64_t timeMs) const;
    Point firstCommit() const { return m_commits.empty() ? Point() : m_commits.front(); }
    std::int64_t advancedMs() const { return m_commits.empty() ? -1 : m_commits.back().timeMs; }
    // The latest log end that is known of that time or before.
    Point endAt(std::int64_t timeMs) const;
    // The first time at which the log end is known to have been above the offset.
    std::int64_t timeOfEndAbove(std::int64_t offset) const;
    // Of the latest probe; without what the readings since have outdated.
    const PartitionLog& log() const { return m_log; }

    // These count a repeated offset as a commit too.
    const RecordPlace& lastCommit() const { return m_lastCommit; }
    std::int64_t usualIntervalMs() const;
    // The latest interval if each is longer than the one before, as with a consumer whose polls grow; else -1.
    std::int64_t risingIntervalMs() const;

private:
    void advance(Point commit);

    std::vector<Point> m_commits;           // ascending by time; neighbours differ in their offset
    std::vector<Point> m_ends;              // ascending by time
    std::vector<std::int64_t> m_intervals;  // between the latest commits
    std::int64_t m_lastCommitMs = -1;
    RecordPlace m_lastCommit;
    PartitionLog m_log;
    std::int64_t m_probedPosition = -1;
    std::int64_t m_probedEnd = -1;
};

struct GroupHistory {
    std::map<TopicAndPartition, OffsetHistory> partitions = {};
    std::int64_t firstCommitMs = -1;
    std::int64_t lastCommitMs = -1;
    std::int64_t longestPauseMs = 0;   // between two commits
    std::int64_t resumedMs = -1;       // the end of that pause
    std::int64_t commitsSinceMs = -1;  // as for addReading()

    const OffsetHistory& of(const std::string& topic, std::int32_t partition) const;  // an empty one if it has none
};

}  // namespace brokerscope
