#pragma once

#include "core/groups/timeline/timeline_snapshot.h"

#include <optional>

namespace brokerscope {

// Three heartbeat intervals. A healthy rebalance needs one to notify the members, and one to assign the partitions.
inline constexpr std::int64_t kMinRebalanceStallMs = 15'000;

// A long period in which a rebalance left partitions unread. Times are ms since 1970.
struct RebalanceStall {
    enum class Kind : std::uint8_t {
        Eager,       // all partitions were revoked
        Revocation,  // `member` did not give them up
        Unowned
    };

    Kind kind = Kind::Eager;
    std::int64_t fromMs = 0;
    std::int64_t toMs = 0;
    std::size_t partitions = 0;
    MemberIndex member = MemberIndex::None;  // the slowest, if a source shows it
    bool isInferred = false;                 // from a pause of all commits, which bounds the duration

    std::int64_t lengthMs() const { return toMs - fromMs; }
};

// Of one of the timeline's rebalances. Nothing: it was quick, is in progress, or waited for a member that timed out,
// which is a problem of its own.
std::optional<RebalanceStall> rebalanceStall(const TimelineSnapshot& timeline, const Rebalance& rebalance);

// "stopped 6 partitions for up to 35 s"
std::string rebalanceStallText(const GroupLanes& lanes, const RebalanceStall& stall);

}  // namespace brokerscope
