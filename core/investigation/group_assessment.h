#pragma once

#include "core/groups/lag/lag_status.h"
#include "core/investigation/events/investigation_event.h"

namespace brokerscope {

struct InvestigationSnapshot;

// For so long after its latest occurrence, a finding of a live source is listed as an earlier one.
inline constexpr std::int64_t kRecentFindingMs = 3'600'000;

// How long before `nowMs` a finding ended. Nothing: it is ongoing, or so recent that it may be.
std::optional<std::int64_t> ageOfFinding(const Finding& finding, std::int64_t nowMs);

// What the list of groups knows about one of them.
struct GroupHealth {
    // In the order of the list.
    enum class Section : std::uint8_t { Now, Earlier, Healthy, NoVerdict, Empty };

    GroupListing listing;
    LagState verdict = LagState::Unknown;  // the worst of its partitions
    std::int64_t behindMs = -1;            // the age of its oldest unread record
    std::int64_t verdictAgeMs = -1;        // -1: it is recent
    int rebalances = 0;
    std::int64_t stalledMs = -1;  // the longest of its partitions
    // Of those that need attention, its own or the cluster's: the worst that lasts, else the latest.
    std::optional<InvestigationEvent> event = {};
    std::optional<std::int64_t> eventAgeMs = {};  // since its end; nothing: it lasts, or may
    bool isCatchingUp = false;                    // with the lag that the event left
    bool commitsOnly = false;                     // see LagStatus
    bool isStale = false;                         // it cannot be read now, and this is its last assessment
    bool lacksPast = false;                       // its earlier records are not read

    bool operator==(const GroupHealth&) const = default;
    bool hasProblem() const;  // at present; a task that restores is listed with those, but is none
    Section section() const;
    // Ascends from the worst group to the least interesting one. Equal ones go by name.
    std::int64_t rank() const;
};

// `liveNowMs`: the present time of a live source in ms since 1970; nothing for files.
std::vector<GroupHealth> assessGroups(const InvestigationSnapshot& snapshot, std::optional<std::int64_t> liveNowMs);

}  // namespace brokerscope
