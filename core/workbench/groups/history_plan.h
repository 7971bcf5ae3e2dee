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
    std::set<std::int32_t> selected = {};     // the partitions of the groups that the user looks at
    std::vector<std::int32_t> suspects = {};  // those of groups whose verdict needs history, the most urgent first
    bool wantsOthers = true;                  // if all of them fit
    bool isRequested = false;                 // all is read, whatever its size
    std::uint64_t budgetBytes = 0;
};

// Of one partition, unless all was requested.
inline constexpr std::uint64_t kMaxGroupHistoryBytes = 3'000'000;

// The partitions to read next, each with its first offset; empty: none for now.
std::map<std::int32_t, std::int64_t> planHistory(const std::map<std::int32_t, HistoryPartition>& partitions,
                                                 const HistoryWishes& wishes, std::uint64_t bytesPerOffset);

}  // namespace brokerscope
