#pragma once

#include "core/groups/timeline/departures.h"
#include "core/groups/timeline/group_tasks.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// The one wording of groups and rebalances: bscope, the window and the HTML report all use it. Names of members and
// topics are returned as the peers sent them; the caller escapes the result for its medium. Durations have the format
// of roundedDuration().

// "web·7be0 timed out"; "topics changed" where `member` is empty.
std::string triggerLabel(GroupReason reason, const std::string& member);
std::string triggerLabel(const GroupLanes& lanes, const RebalanceTrigger& trigger);
// What a trigger's `words` add to its label, such as the client's own reason; may be empty.
std::string triggerDetail(const std::string& words, const std::string& memberId);
// The distinct triggers: "a joined, b left and 12 more".
std::string triggersLabel(const GroupLanes& lanes, const Rebalance& rebalance, std::size_t maxNamed);
// "join phase", "revocation".
std::string_view phaseLabel(RebalancePhaseKind phase);

// "1.9 s", "in progress", "unknown"; "at least 2 ms" where only a record shows it, "at most 2.0 s" between two polls.
std::string durationLabel(const Rebalance& rebalance);
// How long a partition was unassigned: "184 ms", "~184 ms" (inferred), "at least 1.9 s". Empty: not known.
std::string unassignedLabel(std::int64_t unownedMs, std::int64_t atLeastMs, Certainty certainty);
// "epoch 17", for classic groups "generation 17"; empty below 0.
std::string epochLabel(GroupType type, std::int32_t epoch);
// "2 → 3"; "3" where it did not change or the earlier one is not known; empty where neither is known.
std::string epochChangeLabel(const Rebalance& rebalance);

// For a table: "3", "≥ 3", "?". A partition that moved twice counts once, here and below.
std::string movedCountLabel(const Rebalance& rebalance);
// "3 moved", "at least 3 moved"; "moves unknown" for at least 0.
std::string movedLabel(std::size_t count, bool isAtLeast);
// "3 of 6 moved", "unknown: assignments cannot be decoded". Without `total` it is "3 moved".
std::string movesSummary(const Rebalance& rebalance, std::optional<std::size_t> total = {});
// shortMemberName(); for None "unassigned", or "unknown" where the rebalance lacks some owners.
std::string ownerLabel(const GroupLanes& lanes, MemberIndex member, bool hasUnknownOwners = false);
// "orders-0"; a task as Kafka Streams logs it: "1_0 standby".
std::string laneLabel(const GroupTasks& tasks, const PartitionLane& lane);
// As assignmentText(), which also escapes it; tasks as "0_1, 1_1 (standby 1_2; warm-up 1_3)".
std::string assignmentLabel(const GroupTasks& tasks, const SharedAssignment& assignment, std::size_t max = 0);
std::string_view roleLabel(TaskRole role);  // "warm-up"
// evidenceText() without the folders of a log file.
std::string evidenceLabel(const EventEvidence& evidence);
// The latest state: {"Stable", "consumer", "epoch 17", "uniform"}. `type` is the group's, which a listing may know
// before the timeline does.
std::vector<std::string> groupSummary(const TimelineSnapshot& timeline, GroupType type);

}  // namespace brokerscope
