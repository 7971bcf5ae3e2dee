#pragma once

#include "core/groups/events/group_lanes.h"

#include <cstdint>

namespace brokerscope {

// Three heartbeat intervals. A healthy rebalance needs one to notify the members, and one to assign the partitions.
inline constexpr std::int64_t kMinHarmfulPauseMs = 15'000;

// If a period has several, the last of them in this list names it.
enum class UnreadCause : std::uint8_t {
    Handover,    // it was between two owners
    Revocation,  // its owner was told to revoke it
    Eager,       // all members gave up their partitions for a rebalance
    Absence,     // its static owner was restarting
    NoMembers,   // all members had left
    Silence,     // its owner had died or stopped polling
    Stuck        // its owner made no progress; only the lag shows this
};

// A period in which a partition was not read: from its owner's last sign of life, or its revocation, until its next
// owner had it. Times are ms since 1970.
//
//   earliestMs <= fromMs <= sureFromMs ... sureToMs <= toMs
//
// `fromMs` and `toMs` are the best estimate. They are equal if the sources show only that there may have been a pause.
struct UnreadPeriod {
    static constexpr std::int64_t kUnknown = -1;

    std::int64_t fromMs = 0;
    std::int64_t toMs = kStillGoing;
    std::int64_t earliestMs = kUnknown;
    std::int64_t sureFromMs = 0;
    std::int64_t sureToMs = kStillGoing;
    PartitionIndex partition = PartitionIndex::None;  // None: a log says only how many partitions the member had
    MemberIndex member = MemberIndex::None;           // its owner when it began
    UnreadCause cause = UnreadCause::Handover;
    bool isHarmful = false;  // it deserves a warning

    static UnreadPeriod exact(std::int64_t fromMs, std::int64_t toMs, UnreadCause cause) {
        return {.fromMs = fromMs,
                .toMs = toMs,
                .earliestMs = fromMs,
                .sureFromMs = fromMs,
                .sureToMs = toMs,
                .cause = cause};
    }
};

// Joins the periods that touch or overlap. The result is ascending.
std::vector<UnreadPeriod> joinedPeriods(std::vector<UnreadPeriod> periods);

}  // namespace brokerscope
