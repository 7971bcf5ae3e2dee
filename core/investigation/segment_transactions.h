#pragma once

#include "core/groups/lag/recorded_offsets.h"
#include "core/groups/sources/group_sources.h"

namespace brokerscope {

// Finds the commits that lasting transactions hold where the segments of __consumer_offsets end. Not thread safe.
class SegmentTransactions {
public:
    // After the partition's replay has taken the entry.
    void take(const GroupStateReplay& replay, const BatchEntry& entry);

    // One reading for each such group, of the held partitions only. `groups`: empty for all.
    std::vector<TimedOffsets> readings(const GroupSources& sources, const std::set<std::string>& groups) const;

private:
    struct Log {
        std::int64_t lastMs = -1;  // since 1970, by the coordinator's clock
        std::uint64_t gaps = 0;
        std::int64_t completeFrom = 0;  // no offset is missing from here on
    };

    std::map<std::int32_t, Log> m_logs;
};

}  // namespace brokerscope
