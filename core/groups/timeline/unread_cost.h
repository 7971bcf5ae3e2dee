#pragma once

#include "core/groups/timeline/unread_period.h"

#include <cstdint>
#include <set>

namespace brokerscope {

// A number as far as the sources give it.
struct Figure {
    // About: it is within a fifth of the truth, or within one commit interval if a pause began with a death.
    enum class Bound : std::uint8_t { Unknown, About, AtLeast, AtMost };

    std::int64_t value = 0;
    Bound bound = Bound::Unknown;

    bool isKnown() const { return bound != Bound::Unknown; }
    bool operator==(const Figure&) const = default;
};

// What some periods in which partitions were not read add up to.
struct UnreadCost {
    Figure partitions = {};   // of Kafka Streams and Connect, tasks
    Figure longestMs = {};    // of one partition, without a break
    Figure partitionMs = {};  // the sum over all partitions
    bool isHarmful = false;   // some period deserves a warning

    bool operator==(const UnreadCost&) const = default;
};

class UnreadSum {
public:
    // Its part within [fromMs, toMs], neither of which is kStillGoing.
    void add(const UnreadPeriod& period, std::int64_t fromMs, std::int64_t toMs);
    // There may be more: the figures are lower bounds at best.
    void markIncomplete() { m_isComplete = false; }
    UnreadCost cost() const;

private:
    struct Range {
        std::int64_t min = 0;
        std::int64_t likely = 0;
        std::int64_t max = 0;
        std::int64_t periods = 0;
    };

    Figure figureOf(const Range& range) const;

    Range m_longest;
    Range m_sum;
    std::set<PartitionIndex> m_likelyPartitions;
    std::set<PartitionIndex> m_possiblePartitions;
    std::int64_t m_unnamedPartitions = 0;
    bool m_isComplete = true;
    bool m_isHarmful = false;
};

}  // namespace brokerscope
