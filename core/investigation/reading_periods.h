#pragma once

#include "core/groups/events/group_lanes.h"
#include "core/groups/lag/recorded_offsets.h"

namespace brokerscope {

// When readings of lag succeeded one after another, so that a missing broker would have been noticed. Times are ms
// since 1970. A value.
class ReadingPeriods {
public:
    void add(const TimedOffsets& reading);  // or a gap

    // Ascending. While the readings go on, the last ends when the next reading is overdue.
    const std::vector<LaneSpan>& periods() const { return m_periods; }

private:
    std::vector<LaneSpan> m_periods;
    std::int64_t m_readMs = -1;  // the latest that succeeded
    std::int64_t m_failedMs = -1;
};

}  // namespace brokerscope
