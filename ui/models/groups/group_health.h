#pragma once

#include "core/groups/detail/lag_status.h"

#include <QString>

namespace brokerscope {

class GroupTimelines;
struct InvestigationSnapshot;

// For so long after its latest occurrence, a finding makes a live group need attention.
inline constexpr std::int64_t kRecentFindingMs = 900'000;

bool isLagProblem(LagState state);
bool isLagUrgent(LagState state);
QString lagStateText(LagState state);  // "stuck", "no owner"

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

    bool operator==(const GroupHealth&) const = default;
    Section section() const;
    QString summary() const;  // "stuck · 6 min behind"
};

// `liveNowMs`: the present time of a live source in ms since 1970; nothing for files.
std::vector<GroupHealth> assessGroups(const InvestigationSnapshot& snapshot, const GroupTimelines& timelines,
                                      std::optional<std::int64_t> liveNowMs);

}  // namespace brokerscope
