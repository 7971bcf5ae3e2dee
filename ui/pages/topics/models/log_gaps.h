#pragma once

#include "core/investigation/topic_files/compaction_horizon.h"

#include <map>
#include <mutex>
#include <vector>

namespace brokerscope {

// What compaction and missing segments have taken from the partitions that a reading has passed. It sees every batch,
// whichever records become rows. Any thread.
class LogGaps {
public:
    explicit LogGaps(const Limits& limits) : m_limits(limits), m_segments(limits) {}

    void take(const TopicEntry& entry);

    // The moments name their partition.
    bool isThinnedAt(const StateMoment& moment) const;
    void addDoubts(StateObject& object, const StateMoment& moment) const;
    std::vector<MissingRecords> missingSegments(std::int32_t partition) const;

private:
    Limits m_limits;
    mutable std::mutex m_mutex;
    SegmentGaps m_segments;
    std::map<std::int32_t, CompactionHorizon> m_horizons;
};

}  // namespace brokerscope
