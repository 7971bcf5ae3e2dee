#include "core/text/groups/group_labels.h"

#include "core/base/strings/rounded_duration.h"
#include "core/groups/timeline/departures.h"
#include "core/groups/timeline/member_names.h"
#include "core/text/formats/assignment_text.h"
#include "core/text/groups/group_report.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <fmt/ranges.h>
#include <unordered_set>

namespace brokerscope {
namespace {

constexpr auto kPhaseLabels = std::to_array<std::string_view>(
    {"awaiting notice (next heartbeat)", "rejoin", "join phase", "SyncGroup", "target assignment",
     "awaiting revocation", "revocation", "awaiting assignment", "not logged"});
static_assert(kPhaseLabels.size() == static_cast<std::size_t>(RebalancePhaseKind::NotLogged) + 1);

std::size_t movedCount(const Rebalance& rebalance) {
    std::unordered_set<PartitionIndex> distinct;
    std::ranges::transform(rebalance.moved, std::inserter(distinct, distinct.end()), &MovedPartition::partition);
    return distinct.size();
}

}  // namespace

std::string triggerLabel(GroupReason reason, const std::string& member) {
    return fmt::format("{}{}{}", member, member.empty() ? "" : " ", reasonLabel(reason, !member.empty()));
}

std::string triggerLabel(const GroupLanes& lanes, const RebalanceTrigger& trigger) {
    return triggerLabel(trigger.reason, shortMemberName(lanes, trigger.member));
}

std::string triggerDetail(const std::string& words, const std::string& memberId) {
    constexpr std::string_view kSeparator = ": ";
    std::size_t at = words.find(kSeparator);
    // A member id may contain the separator.
    if (const std::size_t idAt = words.find(memberId); idAt != std::string::npos && idAt <= at) {
        at = words.find(kSeparator, idAt + memberId.size());
    }
    return at == std::string::npos ? std::string() : words.substr(at + kSeparator.size());
}

std::string triggersLabel(const GroupLanes& lanes, const Rebalance& rebalance, std::size_t maxNamed) {
    std::unordered_set<std::string> distinct;
    std::string text;
    for (const RebalanceTrigger& trigger : rebalance.triggers) {
        const auto [label, isNew] = distinct.insert(triggerLabel(lanes, trigger));
        if (isNew && distinct.size() <= maxNamed) {
            text += (text.empty() ? "" : ", ") + *label;
        }
    }
    return distinct.size() > maxNamed ? fmt::format("{} and {} more", text, distinct.size() - maxNamed) : text;
}

std::string_view phaseLabel(RebalancePhaseKind phase) {
    return kPhaseLabels.at(static_cast<std::size_t>(phase));
}

std::string durationLabel(const Rebalance& rebalance) {
    if (rebalance.span.toMs == kStillGoing) {
        return "in progress";
    }
    const std::int64_t ms = rebalance.durationMs();
    if (std::ranges::count(rebalance.phases, RebalancePhaseKind::NotLogged, &RebalancePhase::kind) == 0) {
        return roundedDuration(ms);
    }
    if (ms <= 0) {
        return "unknown";
    }
    return (rebalance.span.certainty == Certainty::Inferred ? "at most " : "at least ") + roundedDuration(ms);
}

std::string unassignedLabel(std::int64_t unownedMs, std::int64_t atLeastMs, Certainty certainty) {
    if (unownedMs < 0) {
        return atLeastMs > 0 ? unownedText(unownedMs, atLeastMs) : std::string();
    }
    return (certainty == Certainty::Observed ? "" : "~") + roundedDuration(unownedMs);
}

std::string epochLabel(GroupType type, std::int32_t epoch) {
    return epoch < 0 ? std::string() : fmt::format("{} {}", type == GroupType::Classic ? "generation" : "epoch", epoch);
}

std::string epochChangeLabel(const Rebalance& rebalance) {
    const std::int32_t before = rebalance.epochBefore;
    const std::int32_t after = rebalance.epochAfter;
    if (before < 0 || before == after) {
        return after < 0 ? std::string() : std::to_string(after);
    }
    return fmt::format("{} → {}", before, after < 0 ? "?" : std::to_string(after));
}

std::string movedCountLabel(const Rebalance& rebalance) {
    if (!rebalance.hasRawAssignments && !rebalance.hasUnknownOwners) {
        return std::to_string(movedCount(rebalance));
    }
    return rebalance.moved.empty() ? "?" : fmt::format("≥ {}", movedCount(rebalance));
}

std::string movedLabel(std::size_t count, bool isAtLeast) {
    return isAtLeast && count == 0 ? "moves unknown" : fmt::format("{}{} moved", isAtLeast ? "at least " : "", count);
}

std::string movesSummary(const Rebalance& rebalance, std::optional<std::size_t> total) {
    std::string count = fmt::format("{}{} moved", movedCount(rebalance), total ? fmt::format(" of {}", *total) : "");
    if (!rebalance.hasRawAssignments && !rebalance.hasUnknownOwners) {
        return count;
    }
    return fmt::format("{}: {}", rebalance.moved.empty() ? "unknown" : "at least " + count,
                       rebalance.hasRawAssignments ? "assignments cannot be decoded"
                                                   : "the logs lack some assignments");
}

std::string ownerLabel(const GroupLanes& lanes, MemberIndex member, bool hasUnknownOwners) {
    if (static_cast<std::size_t>(member) < lanes.members.size()) {
        return shortMemberName(lanes, member);
    }
    return hasUnknownOwners ? "unknown" : "unassigned";
}

std::string laneLabel(const GroupTasks& tasks, const PartitionLane& lane) {
    if (const auto task = tasks.ofLane(lane)) {
        return task->toString() + (lane.role == TaskRole::Active ? "" : " " + std::string(roleLabel(lane.role)));
    }
    const std::string topic = lane.topic.empty() ? lane.topicId.toString() : lane.topic;
    return lane.partition == -1 ? partitionLabel(topic, lane.partition) : fmt::format("{}-{}", topic, lane.partition);
}

std::string assignmentLabel(const GroupTasks& tasks, const SharedAssignment& assignment, std::size_t max) {
    const auto all = assignment != nullptr ? tasks.ofAssignment(*assignment) : std::nullopt;
    if (!all || all->empty()) {
        return assignmentText(assignment, max);
    }
    std::map<TaskRole, std::vector<std::string>> byRole;
    std::size_t named = 0;
    for (const AssignedTopic& subtopology : *all) {
        for (const std::int32_t partition : subtopology.partitions) {
            if (max == 0 || named++ < max) {
                byRole[subtopology.role].push_back(escapedName(TaskId{subtopology.name, partition}.toString()));
            }
        }
    }
    std::string active;
    std::vector<std::string> others;
    for (const auto& [role, names] : byRole) {
        if (role == TaskRole::Active) {
            active = fmt::format("{}", fmt::join(names, ", "));
        } else {
            others.push_back(fmt::format("{} {}", roleLabel(role), fmt::join(names, ", ")));
        }
    }
    std::string text = fmt::format("{}", fmt::join(others, "; "));
    if (!active.empty()) {
        text = others.empty() ? active : fmt::format("{} ({})", active, text);
    }
    return named > max ? fmt::format("{} and {} more", text, named - max) : text;
}

std::string_view roleLabel(TaskRole role) {
    constexpr auto kLabels = std::to_array<std::string_view>({"active", "standby", "warm-up"});
    return kLabels.at(static_cast<std::size_t>(role));
}

std::string evidenceLabel(const EventEvidence& evidence) {
    if (evidence.line) {
        const std::string place = evidence.line->toString();
        return place.substr(place.find_last_of("/\\") + 1);
    }
    return evidenceText(evidence);
}

std::vector<std::string> groupSummary(const TimelineSnapshot& timeline, GroupType type) {
    std::vector<std::string> parts{type == GroupType::Unknown ? "" : std::string(groupTypeName(type))};
    if (!timeline.lanes.states.empty()) {
        const StateInterval& state = timeline.lanes.states.back();
        // The last state of a file ends just after its last event.
        parts.insert(parts.begin(), state.span.toMs > timeline.lastMs ? state.state : "deleted");
        parts.push_back(epochLabel(type, state.epoch));
        if (state.assignmentEpoch >= 0 && state.assignmentEpoch != state.epoch) {
            parts.push_back(fmt::format("assignment epoch {}", state.assignmentEpoch));
        }
        parts.push_back(state.assignor);
    }
    std::erase(parts, "");
    return parts;
}

}  // namespace brokerscope
