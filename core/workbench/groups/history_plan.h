#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <vector>

namespace brokerscope {

// One partition of __consumer_offsets.
struct HistoryPartition {
    std::int64_t firstOffset = 0;  // of the period that is wanted
    std::int64_t endOffset = 0;
    std::int64_t readFrom = -1;  // -1: it is not followed

    std::int64_t missingOffsets() const {
        return std::max<std::int64_t>(0, (readFrom < 0 ? endOffset : readFrom) - firstOffset);
    }
};

struct HistoryWishes {
    std::set<std::int32_t> selected = {};      // the partitions of the groups that the user looks at
    std::vector<std::int32_t> preferred = {};  // those of starred and troubled groups, the most urgent first
    bool wantsOthers = true;                   // if all of them fit
    bool isRequested = false;                  // all is read, whatever its size
    bool isMetered = true;
    std::uint64_t budgetBytes = 0;

    // Of one partition, unless all is read.
    std::uint64_t maxPartitionBytes() const;
};

// The partitions to read next, each with its first offset; empty: none for now.
std::map<std::int32_t, std::int64_t> planHistory(const std::map<std::int32_t, HistoryPartition>& partitions,
                                                 const HistoryWishes& wishes, std::uint64_t bytesPerOffset);

// Those of the followed partitions that are too busy to be followed any longer. `bytes`: what each has brought in the
// last `seconds`.
std::set<std::int32_t> tooBusyPartitions(const std::map<std::int32_t, std::uint64_t>& bytes, std::int64_t seconds,
                                         const HistoryWishes& wishes);

}  // namespace brokerscope
