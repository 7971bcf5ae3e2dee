#pragma once

#include "core/groups/lag/lag_status.h"
#include "core/groups/timeline/timeline_snapshot.h"
#include "core/investigation/findings/finding.h"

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
    std::string finding = {};              // the title of an ongoing warning, else of the latest or of an episode
    int rebalances = 0;
    std::int64_t rebalanceIntervalMs = -1;          // -1: it does not keep rebalancing
    std::int64_t stalledMs = -1;                    // the longest of its partitions
    std::optional<std::int64_t> findingAgeMs = {};  // see ageOfFinding()
    std::vector<SilentMember> silentMembers = {};   // the longest silent first
    std::int64_t silentMs = -1;                     // of that one
    std::int64_t rebalancingMs = -1;                // -1: it is in no long rebalance
    std::string cause = {};    // what its ongoing problems share: "crash loop on payments-7"; empty: nothing
    bool commitsOnly = false;  // see LagStatus
    bool isStale = false;      // it cannot be read now, and this is its last assessment
    bool lacksPast = false;    // its earlier records are not read

    bool operator==(const GroupHealth&) const = default;
    bool hasProblem() const;  // at present; a task that restores is listed with those, but is none
    Section section() const;
    // Ascends from the worst group to the least interesting one. Equal ones go by name.
    std::int64_t rank() const;
};

// `liveNowMs`: the present time of a live source in ms since 1970; nothing for files.
std::vector<GroupHealth> assessGroups(const InvestigationSnapshot& snapshot, std::optional<std::int64_t> liveNowMs);

// The mean time between the rebalances of a group that keeps rebalancing; -1: it does not.
std::int64_t flappingIntervalMs(const TimelineSnapshot& timeline, std::int64_t nowMs);

}  // namespace brokerscope
