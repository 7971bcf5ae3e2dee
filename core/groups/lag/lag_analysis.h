#pragma once

#include "core/groups/lag/lag_verdicts.h"
#include "core/groups/lag/silent_members.h"
#include "core/groups/lag/waiting_records.h"

#include <span>

namespace brokerscope {

// The plain numbers of a reading.
GroupLag lagOf(const TimedOffsets& round, const SchemaRegistry& registry);

// The times in the hour before `nowMs` at which a group's lag is rebuilt; the log ends then should be probed.
std::set<std::int64_t> pastLagTimes(std::int64_t nowMs);

// Remembers groups' commits and log ends, and explains their lag with them. Its memory is bounded
// (docs/reference/limits.md). Not thread safe.
class LagAnalysis {
public:
    // Takes the commits among the records of __consumer_offsets, and the members' timeouts. `seenMs` is our time for a
    // live cluster, and nothing for a file.
    void addEvents(std::span<const GroupEvent> events, std::optional<std::int64_t> seenMs);
    // Before its records are added again from an earlier time.
    void dropCommits(const std::string& group);
    // `commitsSinceMs`: addEvents() got every commit since then; -1: it may have missed any.
    void addReading(const TimedOffsets& reading, std::int64_t commitsSinceMs);

    // These are about the group's latest reading. Null: its offsets could not be read.
    std::shared_ptr<const LagStatus> judge(const TimedOffsets& reading, const TimelineSnapshot& timeline);
    // Gives that reading with its verdicts, or a gap, the group's episodes up to it.
    void addEpisodes(GroupLag& lag);
    // Its lag at those of pastLagTimes() that were probed, ascending.
    std::vector<GroupLag> pastLags(const TimedOffsets& reading) const;

    // With the causes of departures that judge() has settled.
    SharedTimeline corrected(const SharedTimeline& timeline) const;
    // Compaction has removed records before that time; -1: none that were asked for.
    std::int64_t completeSinceMs() const;

private:
    void addCommit(const GroupEvent& event, const OffsetsCommitted& commit, std::int64_t writtenMs);
    ClockOffset clockOf(const GroupHistory& history) const;
    OffsetHistory* historyOf(GroupHistory& group, const std::string& topic, std::int32_t partition);  // null: too many

    std::map<std::string, GroupHistory> m_groups;
    std::map<std::string, SettledDepartures> m_departures;
    std::map<std::string, MemberTimeouts> m_timeouts;
    std::map<std::int32_t, std::int64_t> m_completeSinceMs;  // by partition of __consumer_offsets
    ClusterClock m_clock;
    std::size_t m_partitions = 0;
};

}  // namespace brokerscope
