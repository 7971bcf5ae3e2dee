#include "core/text/groups/rebalance_sentences.h"

#include "core/base/strings/counted.h"
#include "core/base/strings/rounded_duration.h"
#include "core/groups/timeline/connect_delay.h"
#include "core/groups/timeline/departures.h"
#include "core/groups/timeline/member_names.h"
#include "core/text/formats/assignment_text.h"
#include "core/text/groups/group_labels.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <array>
#include <set>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxNamedPartitions = 8;

// By GroupReason: what a member did. Departures have the words of reasonLabel().
constexpr auto kMemberVerbs =
    std::to_array<std::string_view>({"", "", "", "", "", "was fenced", "restarted", "changed its subscription", "", "",
                                     "", "", "", "rejoined", "", "", ""});
// The same without a member.
constexpr auto kGroupClauses = std::to_array<std::string_view>(
    {"the group rebalanced for an unknown reason", "a member joined", "a member left", "a member timed out",
     "a member stopped polling", "a member was fenced", "a static member restarted", "a subscription changed",
     "the topics changed", "the configuration changed", "the assignor changed", "the coordinator moved",
     "the group protocol changed", "the leader rejoined", "a member rejoined", "a probing rebalance was due",
     "a member timed out"});
static_assert(kMemberVerbs.size() == static_cast<std::size_t>(GroupReason::EitherTimeout) + 1);
static_assert(kGroupClauses.size() == kMemberVerbs.size());

// The triggers of some rebalances that have one reason.
struct TriggerGroup {
    GroupReason reason = GroupReason::Unknown;
    bool isOfMembers = false;
    std::set<MemberIndex> members = {};
    std::size_t count = 0;
    bool isInferred = false;
    bool isIncomplete = false;  // further triggers were not kept

    std::string countText() const { return fmt::format("{}{}", isIncomplete ? "≥ " : "", members.size()); }
    std::string label() const { return std::string(reasonLabel(reason, isOfMembers)); }
};

void addTriggerGroups(std::vector<TriggerGroup>& groups, const Rebalance& rebalance) {
    for (const RebalanceTrigger& trigger : rebalance.triggers) {
        const TriggerGroup key{.reason = isSilence(trigger.reason) ? GroupReason::SessionTimeout : trigger.reason,
                               .isOfMembers = trigger.member != MemberIndex::None};
        const auto known = std::ranges::find_if(groups, [&key](const TriggerGroup& one) {
            return one.reason == key.reason && one.isOfMembers == key.isOfMembers;
        });
        TriggerGroup& group = known != groups.end() ? *known : groups.emplace_back(key);
        group.members.insert(trigger.member);
        ++group.count;
        group.isIncomplete = group.isIncomplete || rebalance.triggers.size() >= kMaxRebalanceTriggers;
        group.isInferred = group.isInferred || trigger.certainty == Certainty::Inferred;
    }
}

// Failures first.
std::vector<TriggerGroup> triggerGroups(std::ranges::subrange<RebalanceList::Iterator> rebalances) {
    std::vector<TriggerGroup> groups;
    std::ranges::for_each(rebalances, [&groups](const Rebalance& rebalance) { addTriggerGroups(groups, rebalance); });
    // A rebalance without a trigger that follows others finishes their work.
    if (rebalances.size() > 1 && groups.size() > 1) {
        std::erase_if(groups, [](const TriggerGroup& group) {
            return group.reason == GroupReason::Unknown && !group.isOfMembers;
        });
    }
    std::ranges::stable_partition(groups, [](const TriggerGroup& group) { return isFailure(group.reason); });
    return groups;
}

std::ranges::subrange<RebalanceList::Iterator> rebalancesAt(const TimelineSnapshot& timeline, std::size_t first,
                                                            std::size_t last) {
    return {RebalanceList::Iterator(&timeline.rebalances, first),
            RebalanceList::Iterator(&timeline.rebalances, last + 1)};
}

std::string triggerClause(const GroupLanes& lanes, const TriggerGroup& group) {
    const auto reason = static_cast<std::size_t>(group.reason);
    std::string clause(kGroupClauses.at(reason));
    if (group.members.size() > 1) {
        const bool hasOwnVerb = !kMemberVerbs.at(reason).empty();
        clause = fmt::format("{} members {}", group.countText(), hasOwnVerb ? "rejoined" : group.label());
        if (group.reason == GroupReason::Fenced) {
            clause = fmt::format("{} members were fenced", group.countText());
        }
    } else if (group.isOfMembers) {
        const std::string verb(kMemberVerbs.at(reason));
        clause =
            fmt::format("{} {}", shortMemberName(lanes, *group.members.begin()), verb.empty() ? group.label() : verb);
    }
    return group.isInferred && group.reason != GroupReason::Left ? clause + " (inferred)" : clause;
}

std::string causeSentence(const GroupLanes& lanes, std::vector<TriggerGroup> groups) {
    std::ranges::stable_partition(groups, [](const TriggerGroup& one) { return one.reason == GroupReason::Probing; });
    std::string text;
    for (std::size_t at = 0; at < groups.size(); ++at) {
        if (at > 0) {
            text += at + 1 == groups.size() ? " and " : ", ";
        }
        text += triggerClause(lanes, groups[at]);
    }
    // A member's name stays as it is.
    if (!groups.empty() && !groups.front().isOfMembers) {
        text.front() = static_cast<char>(std::toupper(text.front()));
    }
    return text;
}

// A task of classic Kafka Streams may have several of them.
std::size_t distinctCount(const TimelineSnapshot& timeline, const std::set<PartitionIndex>& partitions) {
    const GroupTasks tasks(timeline);
    if (!tasks.hasTasks()) {
        return partitions.size();
    }
    std::set<std::string> names;
    for (const PartitionIndex partition : partitions) {
        names.insert(laneLabel(tasks, timeline.lanes.partitions[static_cast<std::size_t>(partition)]));
    }
    return names.size();
}

// " and took orders 3-5", if one consumer joined.
std::string takenClause(const TimelineSnapshot& timeline, const Rebalance& rebalance) {
    const RebalanceTrigger& trigger = rebalance.triggers.front();
    if (rebalance.triggers.size() > 1 || trigger.reason != GroupReason::Joined || trigger.member == MemberIndex::None) {
        return {};
    }
    const auto& intervals = timeline.lanes.members[static_cast<std::size_t>(trigger.member)].intervals;
    const std::size_t at = firstEndingAfter(intervals, rebalance.span.toMs);
    if (at == intervals.size() || intervals[at].assigned == nullptr || intervals[at].assigned->empty()) {
        return {};
    }
    const Assignment& assigned = *intervals[at].assigned;
    const bool hasNames = std::ranges::none_of(assigned, [](const AssignedTopic& topic) { return topic.name.empty(); });
    const GroupTasks tasks(timeline);
    const std::size_t count = tasks.activeCount(assigned);
    if (hasNames && partitionCount(assigned) <= kMaxNamedPartitions) {
        return " and took " + assignmentLabel(tasks, intervals[at].assigned);
    }
    return count == 0 ? "" : " and took " + counted(count, tasks.noun());
}

std::size_t movedPartitions(const TimelineSnapshot& timeline,
                            std::ranges::subrange<RebalanceList::Iterator> rebalances) {
    std::set<PartitionIndex> partitions;
    for (const Rebalance& rebalance : rebalances) {
        std::ranges::transform(rebalance.moved, std::inserter(partitions, partitions.end()),
                               &MovedPartition::partition);
    }
    return distinctCount(timeline, partitions);
}

bool hasUnknownMoves(const Rebalance& rebalance) {
    return rebalance.hasRawAssignments || rebalance.hasUnknownOwners;
}

bool isEmptyAfter(const TimelineSnapshot& timeline, const Rebalance& rebalance) {
    const std::size_t at = firstEndingAfter(timeline.lanes.states, rebalance.span.toMs);
    return at < timeline.lanes.states.size() && timeline.lanes.states[at].state == "Empty";
}

// What Connect did with its connectors and tasks.
std::string connectSentence(const TimelineSnapshot& timeline, std::size_t position, std::string cause) {
    const Rebalance& rebalance = timeline.rebalances[position];
    const auto earlier = position > 0 ? connectDelayAfter(timeline, position - 1) : std::nullopt;
    const auto delay = connectDelayAfter(timeline, position);
    if (earlier && !delay && rebalance.triggers.front().reason == GroupReason::Rejoined) {
        cause = "The scheduled delay ended (inferred)";
    }
    if (delay && delay->toMs != kStillGoing) {
        return fmt::format("{}. {}.", cause, delay->pastText());
    }
    if (delay) {
        return fmt::format("{}. {}.", cause,
                           delay->ongoingText("a delay of " + roundedDuration(delay->dueMs - delay->fromMs) + " ends"));
    }
    ConnectWork assigned;
    ConnectWork revoked;
    for (const MovedPartition& move : rebalance.moved) {
        ConnectWork& work = move.to == MemberIndex::None ? revoked : assigned;
        work.add(timeline.lanes.partitions[static_cast<std::size_t>(move.partition)].partition);
    }
    for (const auto& [work, verb] : {std::pair(revoked, "revoked"), std::pair(assigned, "assigned")}) {
        if (work.total() > 0) {
            cause += fmt::format(". {} {} {}", work.text(), work.total() == 1 ? "was" : "were", verb);
        }
    }
    return cause + '.';
}

// "web·7be0 timed out, 2 joined"
std::string triggerSummary(const TimelineSnapshot& timeline, std::size_t position) {
    std::vector<std::string> named;
    for (const TriggerGroup& group : triggerGroups(rebalancesAt(timeline, position, position))) {
        const std::string who =
            group.members.size() == 1 ? shortMemberName(timeline.lanes, *group.members.begin()) : group.countText();
        if (group.isOfMembers) {
            named.push_back(who + ' ' + group.label());
        } else {
            named.push_back(group.reason == GroupReason::Unknown ? "unknown trigger" : group.label());
        }
    }
    return fmt::format("{}", fmt::join(named, ", "));
}

}  // namespace

std::string rebalanceSentence(const TimelineSnapshot& timeline, std::size_t position) {
    const auto only = rebalancesAt(timeline, position, position);
    const Rebalance& rebalance = only.front();
    const std::string cause = causeSentence(timeline.lanes, triggerGroups(only));
    if (rebalance.span.toMs == kStillGoing) {
        return cause + ". The rebalance is still in progress.";
    }
    if (isEmptyAfter(timeline, rebalance)) {
        return cause + ". The group became empty.";
    }
    if (timeline.protocolType == "connect") {
        return connectSentence(timeline, position, cause);
    }
    if (const std::string taken = takenClause(timeline, rebalance); !taken.empty()) {
        return fmt::format("{}{}.", cause, taken);
    }
    const std::size_t moved = movedPartitions(timeline, only);
    if (moved == 0 || hasUnknownMoves(rebalance)) {
        return cause + '.';
    }
    return fmt::format("{}. {} moved.", cause, counted(moved, GroupTasks(timeline).noun()));
}

std::string triggerSentence(const TimelineSnapshot& timeline, std::size_t first, std::size_t last) {
    return causeSentence(timeline.lanes, triggerGroups(rebalancesAt(timeline, first, last)));
}

std::string rebalanceSummary(const TimelineSnapshot& timeline, std::size_t position) {
    const Rebalance& rebalance = timeline.rebalances[position];
    std::string text = triggerSummary(timeline, position);
    if (const auto delay = connectDelayAfter(timeline, position)) {
        return fmt::format("{}; {} without a worker", text, delay->work.total());
    }
    const std::size_t moved = movedPartitions(timeline, rebalancesAt(timeline, position, position));
    if (rebalance.span.toMs == kStillGoing) {
        return text + "; in progress";
    }
    return moved == 0 && hasUnknownMoves(rebalance) ? text
                                                    : text + "; " + movedLabel(moved, hasUnknownMoves(rebalance));
}

bool hasTrigger(const TimelineSnapshot& timeline, const RebalanceRun& run, GroupReason reason) {
    for (std::size_t at = run.firstRebalance; at < run.firstRebalance + run.rebalances; ++at) {
        if (std::ranges::count(timeline.rebalances[at].triggers, reason, &RebalanceTrigger::reason) > 0) {
            return true;
        }
    }
    return false;
}

}  // namespace brokerscope
