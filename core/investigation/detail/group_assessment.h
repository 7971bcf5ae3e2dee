#pragma once

#include "core/groups/detail/lag_status.h"
#include "core/groups/timeline_snapshot.h"

namespace brokerscope {

struct InvestigationSnapshot;

// For so long after its latest occurrence, a finding makes a live group need attention.
inline constexpr std::int64_t kRecentFindingMs = 900'000;

// What the list of groups knows about one of them.
struct GroupHealth {
    // In the order of the list.
    enum class Section : std::uint8_t { Attention, Healthy, NoVerdict, Empty };

    GroupListing listing;
    LagState verdict = LagState::Unknown;  // the worst of its partitions
    std::int64_t behindMs = -1;            // the age of its oldest unread record
    std::int64_t verdictAgeMs = -1;        // -1: it is recent
    std::string finding = {};              // the title of its first warning or error; of a live group, a recent one
    int rebalances = 0;
    std::int64_t rebalanceIntervalMs = -1;  // -1: it does not keep rebalancing
    std::int64_t stalledMs = -1;            // the longest of its partitions

    bool operator==(const GroupHealth&) const = default;
    Section section() const;
};

// `liveNowMs`: the present time of a live source in ms since 1970; nothing for files.
std::vector<GroupHealth> assessGroups(const InvestigationSnapshot& snapshot, std::optional<std::int64_t> liveNowMs);

// The mean time between the rebalances of a group that keeps rebalancing; -1: it does not.
std::int64_t flappingIntervalMs(const TimelineSnapshot& timeline, std::int64_t nowMs);

}  // namespace brokerscope
