#pragma once

#include "core/groups/timeline/timeline_snapshot.h"
#include "core/groups/timeline/unread_period.h"

#include <vector>

namespace brokerscope {

// Classic members learn of a rebalance at their next heartbeat.
inline constexpr std::int64_t kRebalanceNoticeMs = 3'500;

// When members read none of the partitions that the lanes give them: before a departure, while a static member is
// away, and in eager rebalances whose steps were not seen.
struct MemberPauses {
    // Eager rebalances are followed back until they make this many periods of partitions.
    static constexpr std::size_t kMaxPeriods = 400'000;

    std::vector<std::vector<UnreadPeriod>> ofMembers;  // by MemberIndex; ascending, without overlaps
    std::int64_t knownFromMs = 0;                      // earlier ones are missing
};

MemberPauses memberPauses(const TimelineSnapshot& timeline);

}  // namespace brokerscope
