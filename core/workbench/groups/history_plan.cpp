#include "core/workbench/groups/history_plan.h"

#include "core/base/saturated.h"

namespace brokerscope {
namespace {

using HistoryPartitions = std::map<std::int32_t, HistoryPartition>;
using HistoryStarts = std::map<std::int32_t, std::int64_t>;

constexpr std::uint64_t kMinGroupHistoryBytes = 500'000;  // less of a busy partition would settle nothing
constexpr std::uint64_t kMaxPassBytes = 16'000'000;       // the events of a pass wait in memory
constexpr std::uint64_t kQuickPassBytes = 1'000'000;      // too little to put the selected group first

// Whole partitions, until `maxOffsets` is reached.
HistoryStarts planWhole(const HistoryPartitions& partitions, const std::set<std::int32_t>& first,
                        std::int64_t maxOffsets) {
    HistoryStarts selected;
    HistoryStarts others;
    for (const auto& [index, partition] : partitions) {
        if (partition.readFrom >= 0 && partition.missingOffsets() == 0) {
            continue;
        }
        if (first.contains(index)) {
            selected[index] = partition.firstOffset;
        } else if (maxOffsets > 0) {
            others[index] = partition.firstOffset;
            maxOffsets -= partition.endOffset - partition.firstOffset;
        }
    }
    return selected.empty() ? others : selected;
}

}  // namespace

HistoryStarts planHistory(const HistoryPartitions& partitions, const HistoryWishes& wishes,
                          std::uint64_t bytesPerOffset) {
    const auto offsetsIn = [bytesPerOffset](std::uint64_t bytes) {
        return static_cast<std::int64_t>(bytes / bytesPerOffset);
    };
    std::int64_t missing = 0;
    for (const auto& [index, partition] : partitions) {
        if (partition.missingOffsets() > 0) {
            missing = saturatedSum(missing, partition.endOffset - partition.firstOffset);
        }
    }
    std::int64_t left = offsetsIn(wishes.budgetBytes);
    if (wishes.isRequested || (wishes.wantsOthers && missing <= left)) {
        const bool isQuick = missing <= offsetsIn(kQuickPassBytes);
        return planWhole(partitions, isQuick ? std::set<std::int32_t>() : wishes.selected, offsetsIn(kMaxPassBytes));
    }
    HistoryStarts starts;
    // Returns the number of offsets that it has planned.
    const auto planLatest = [&](std::int32_t index, std::int64_t wanted, std::int64_t affordable) -> std::int64_t {
        const auto partition = partitions.find(index);
        if (partition == partitions.end() || partition->second.readFrom >= 0) {
            return 0;
        }
        const std::int64_t count = std::min(wanted, partition->second.missingOffsets());
        return count <= affordable && starts.try_emplace(index, partition->second.endOffset - count).second ? count : 0;
    };
    for (const std::int32_t index : wishes.selected) {
        planLatest(index, offsetsIn(kMaxGroupHistoryBytes), INT64_MAX);
    }
    if (starts.empty() && !wishes.suspects.empty()) {
        const std::uint64_t share = wishes.budgetBytes / wishes.suspects.size();
        for (const std::int32_t index : wishes.suspects) {
            left -= planLatest(index, offsetsIn(std::clamp(share, kMinGroupHistoryBytes, kMaxGroupHistoryBytes)), left);
        }
    }
    return starts;
}

}  // namespace brokerscope
