#include "core/groups/timeline/unread_cost.h"

#include "core/base/saturated.h"

#include <algorithm>

namespace brokerscope {

void UnreadSum::add(const UnreadPeriod& period, std::int64_t fromMs, std::int64_t toMs) {
    const auto length = [fromMs, toMs](std::int64_t beginMs, std::int64_t endMs) {
        return std::max<std::int64_t>(0, std::min(endMs, toMs) - std::max(beginMs, fromMs));
    };
    const bool isBounded = period.earliestMs != UnreadPeriod::kUnknown;
    const Range range{.min = length(period.sureFromMs, period.sureToMs),
                      .likely = length(period.fromMs, period.toMs),
                      .max = length(isBounded ? period.earliestMs : period.fromMs, period.toMs)};
    m_isComplete = m_isComplete && (isBounded || period.fromMs < fromMs);
    m_isHarmful = m_isHarmful || period.isHarmful;
    for (const auto field : {&Range::min, &Range::likely, &Range::max}) {
        m_longest.*field = std::max(m_longest.*field, range.*field);
        m_sum.*field = saturatedSum(m_sum.*field, range.*field);
    }
    if (range.max > 0) {
        m_longest.periods = 1;
        ++m_sum.periods;
    }
    if (period.partition == PartitionIndex::None) {
        m_unnamedPartitions += range.likely > 0 ? 1 : 0;
        return;
    }
    if (range.likely > 0) {
        m_likelyPartitions.insert(period.partition);
    }
    if (range.max > 0) {
        m_possiblePartitions.insert(period.partition);
    }
}

Figure UnreadSum::figureOf(const Range& range) const {
    constexpr std::int64_t kToleranceDivisor = 5;
    constexpr std::int64_t kAssignmentDelayMs = 50;  // from the coordinator to the new owner
    if (!m_isComplete) {
        return {range.min, range.min > 0 ? Figure::Bound::AtLeast : Figure::Bound::Unknown};
    }
    if (range.likely - range.min <= range.min / kToleranceDivisor &&
        range.max - range.likely <= range.max / kToleranceDivisor) {
        return {range.likely, Figure::Bound::About};
    }
    // An upper bound that is far above what probably happened says less than the lower one.
    if (range.min >= kMinHarmfulPauseMs && range.max / 2 > range.likely && m_isHarmful) {
        return {range.min, Figure::Bound::AtLeast};
    }
    return {saturatedSum(range.max, range.periods * kAssignmentDelayMs), Figure::Bound::AtMost};
}

UnreadCost UnreadSum::cost() const {
    const std::int64_t likely = std::ssize(m_likelyPartitions) + m_unnamedPartitions;
    const std::int64_t possible = std::ssize(m_possiblePartitions) + m_unnamedPartitions;
    Figure partitions{possible, possible == likely ? Figure::Bound::About : Figure::Bound::AtMost};
    if (!m_isComplete) {
        partitions = {likely, likely > 0 ? Figure::Bound::AtLeast : Figure::Bound::Unknown};
    }
    return {.partitions = partitions,
            .longestMs = figureOf(m_longest),
            .partitionMs = figureOf(m_sum),
            .isHarmful = m_isHarmful};
}

}  // namespace brokerscope
