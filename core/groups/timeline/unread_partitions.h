#pragma once

#include "core/groups/timeline/timeline_snapshot.h"
#include "core/groups/timeline/unread_cost.h"

#include <memory>
#include <span>
#include <vector>

namespace brokerscope {

// From `timeMs` until the next step, this many partitions were not read.
struct UnreadStep {
    std::int64_t timeMs = 0;
    std::int32_t partitions = 0;
    std::int32_t harmful = 0;  // of those
};

// When the partitions of a group were not read. This is the only measure of that: every sentence, finding and lane
// takes it from here. The time before a partition's first owner does not count. Immutable.
class UnreadPartitions {
public:
    explicit UnreadPartitions(const TimelineSnapshot& timeline);
    // With further periods, which may overlap the others.
    UnreadPartitions(const UnreadPartitions& base, std::span<const UnreadPeriod> further);

    // Ascending, without overlaps. Empty for a standby task, and for all lanes of a task but its primary one.
    std::span<const UnreadPeriod> ofPartition(PartitionIndex partition) const;
    // Those with afterMs < toMs <= untilMs, ascending by their end.
    std::span<const UnreadPeriod> endingIn(std::int64_t afterMs, std::int64_t untilMs) const;
    // Ascending. Before the first, all partitions were read.
    const std::vector<UnreadStep>& steps() const { return m_steps; }
    // The partitions that the group has had.
    std::size_t partitionCount() const { return m_partitionCount; }

    // Where the sources may hide further periods: ascending, without overlaps.
    const std::vector<LaneSpan>& unknown() const { return m_unknown; }
    bool isKnown(std::int64_t fromMs, std::int64_t toMs) const;
    // Of the part of each period within [fromMs, toMs]. Neither is kStillGoing.
    UnreadCost costWithin(std::int64_t fromMs, std::int64_t toMs) const;
    // The most partitions that were not read at one time within [fromMs, toMs].
    std::size_t peakWithin(std::int64_t fromMs, std::int64_t toMs) const;

private:
    void index();

    std::vector<std::vector<UnreadPeriod>> m_ofPartitions;
    std::vector<UnreadPeriod> m_unnamed;
    std::vector<UnreadPeriod> m_byEnd;
    std::vector<UnreadStep> m_steps;
    std::vector<LaneSpan> m_unknown;
    std::size_t m_partitionCount = 0;
};

// It is computed once for a snapshot, and shared with the following ones while only commits arrive. Never null. Any
// thread.
std::shared_ptr<const UnreadPartitions> unreadPartitions(const TimelineSnapshot& timeline);

// Of the whole periods that the rebalance at that position ended. One that is in progress has them until now.
UnreadCost rebalanceCost(const TimelineSnapshot& timeline, std::size_t position);
// Adds the whole periods of the partitions that a member had when it departed.
void addDeparture(UnreadSum& sum, const TimelineSnapshot& timeline, const GroupIncident& departure);
// The period of that partition which includes the time, or ends at it. Null: it was read then.
const UnreadPeriod* unreadPeriodAt(const UnreadPartitions& unread, PartitionIndex partition, std::int64_t timeMs);

}  // namespace brokerscope
