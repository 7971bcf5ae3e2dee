#include "core/workbench/groups/history_plan.h"

#include "core/base/saturated.h"
#include "core/workbench/groups/byte_budget.h"

#include <tuple>

namespace brokerscope {
namespace {

using HistoryPartitions = std::map<std::int32_t, HistoryPartition>;
using HistoryStarts = std::map<std::int32_t, std::int64_t>;

constexpr std::uint64_t kMinGroupHistoryBytes = 500'000;  // less of a busy partition would settle nothing
constexpr std::uint64_t kMaxMeteredPartitionBytes = 3'000'000;
constexpr std::uint64_t kMaxPassBytes = 16'000'000;  // the events of a pass wait in memory
// Lag is not polled while the timelines of a pass are built.
constexpr std::uint64_t kMaxBackgroundPassBytes = 4'000'000;
constexpr std::uint64_t kQuickPassBytes = 1'000'000;  // too little to put any group first

// Whole partitions, of `first` while it has any, until `maxOffsets` is reached.
HistoryStarts planWhole(const HistoryPartitions& partitions, const std::set<std::int32_t>& first,
                        std::int64_t maxOffsets) {
    for (const bool takesOthers : {false, true}) {
        HistoryStarts starts;
        std::int64_t left = maxOffsets;
        for (const auto& [index, partition] : partitions) {
            const bool isRead = partition.readFrom >= 0 && partition.missingOffsets() == 0;
            if (!isRead && left > 0 && (takesOthers || first.contains(index))) {
                starts[index] = partition.firstOffset;
                left -= partition.endOffset - partition.firstOffset;
            }
        }
        if (!starts.empty()) {
            return starts;
        }
    }
    return {};
}

}  // namespace

std::uint64_t HistoryWishes::maxPartitionBytes() const {
    return isMetered ? kMaxMeteredPartitionBytes : kMaxPassBytes;
}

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
        std::set<std::int32_t> first;
        if (missing > offsetsIn(kQuickPassBytes)) {
            first = wishes.selected;
            if (!wishes.isMetered) {
                first.insert(wishes.preferred.begin(), wishes.preferred.end());
            }
        }
        return planWhole(partitions, first, offsetsIn(wishes.isRequested ? kMaxPassBytes : kMaxBackgroundPassBytes));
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
        planLatest(index, offsetsIn(wishes.maxPartitionBytes()), INT64_MAX);
    }
    if (starts.empty() && !wishes.preferred.empty()) {
        const std::uint64_t share =
            std::clamp(wishes.budgetBytes / wishes.preferred.size(), kMinGroupHistoryBytes, wishes.maxPartitionBytes());
        std::int64_t planned = 0;
        for (const std::int32_t index : wishes.preferred) {
            if (planned < offsetsIn(kMaxPassBytes)) {
                planned += planLatest(index, offsetsIn(share), left - planned);
            }
        }
    }
    return starts;
}

std::set<std::int32_t> tooBusyPartitions(const std::map<std::int32_t, std::uint64_t>& bytes, std::int64_t seconds,
                                         const HistoryWishes& wishes) {
    const std::int64_t rate =
        wishes.isMetered ? ByteBudget::kRecordBytesPerSecond : ByteBudget::kUnmeteredRecordBytesPerSecond;
    const auto maxBytes = static_cast<std::uint64_t>(rate * seconds);
    std::uint64_t total = 0;
    std::vector<std::int32_t> order;
    for (const auto& [index, count] : bytes) {
        total += count;
        order.push_back(index);
    }
    if (wishes.isRequested || total <= maxBytes || (wishes.isMetered && total <= wishes.budgetBytes)) {
        return {};
    }
    std::ranges::stable_sort(order, {}, [&](std::int32_t index) {
        const auto urgency = std::ranges::find(wishes.preferred, index) - wishes.preferred.begin();
        return std::tuple(!wishes.selected.contains(index), urgency, bytes.at(index));
    });
    std::set<std::int32_t> tooBusy;
    std::uint64_t followed = 0;
    for (const std::int32_t index : order) {
        if (wishes.selected.contains(index) || (!wishes.isMetered && followed + bytes.at(index) <= maxBytes)) {
            followed += bytes.at(index);
        } else {
            tooBusy.insert(index);
        }
    }
    return tooBusy;
}

}  // namespace brokerscope
