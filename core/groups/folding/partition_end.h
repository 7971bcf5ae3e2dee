#pragma once

#include "core/groups/folding/lane_writer.h"
#include "core/groups/folding/rebalance_tracker.h"

namespace brokerscope {

// Decides who owns each partition when a moment ends, and writes the partitions' lanes. Not thread safe.
class PartitionEnd {
public:
    PartitionEnd(TimelineState& state, RebalanceTracker& tracker, LaneWriter& writer)
        : m_state(state), m_tracker(tracker), m_writer(writer) {}

    // Touches all owned partitions when an eager rebalance whose revocations are not observed begins or ends.
    void doubtOwners();
    // Resolves conflicts between owners, then does tellOwners().
    void endPartition(PartitionIndex index);
    void tellOwners(PartitionIndex index);

private:
    void settleOwners(PartitionIndex index);
    bool isGiven(PartitionIndex index, const PartitionCell& cell) const;
    void checkOwners(PartitionIndex index, const PartitionOwner& left, const PartitionOwner& right);

    TimelineState& m_state;
    RebalanceTracker& m_tracker;
    LaneWriter& m_writer;
};

}  // namespace brokerscope
