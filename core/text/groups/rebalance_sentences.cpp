#include "core/text/groups/rebalance_sentences.h"

#include "core/base/strings/rounded_duration.h"
#include "core/groups/events/undated_time.h"
#include "core/groups/timeline/connect_delay.h"
#include "core/groups/timeline/departures.h"
#include "core/groups/timeline/member_names.h"
#include "core/groups/timeline/rebalance_stall.h"
#include "core/text/formats/assignment_text.h"
#include "core/text/groups/group_labels.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <array>
#include <map>
#include <set>

namespace brokerscope {
namespace {

constexpr std::int64_t kMaxReplacementPauseMs = 180'000;
constexpr std::ptrdiff_t kMaxSurge = 200;  // members that joined or left ahead of their counterparts
constexpr std::size_t kMaxNamedPartitions = 8;

// By GroupReason: what a member did. Departures have the words of reasonLabel().
constexpr auto kMemberVerbs =
    std::to_array<std::string_view>({"", "", "", "", "", "was fenced", "restarted", "changed its subscription", "", "",
                                     "", "", "", "rejoined", "", ""});
// The same without a member.
constexpr auto kGroupClauses = std::to_array<std::string_view>(
    {"the group rebalanced for an unknown reason", "a member joined", "a member left", "a member timed out",
     "a member stopped polling", "a member was fenced", "a static member restarted", "a subscription changed",
     "the topics changed", "the configuration changed", "the assignor changed", "the coordinator moved",
     "the group protocol changed", "the leader rejoined", "a member rejoined", "a probing rebalance was due"});
static_assert(kMemberVerbs.size() == static_cast<std::size_t>(GroupReason::Probing) + 1);
static_assert(kGroupClauses.size() == kMemberVerbs.size());

// The triggers of some rebalances that have one reason.
struct TriggerGroup {
    GroupReason reason = GroupReason::Unknown;
    bool isOfMembers = false;
    std::set<MemberIndex> members = {};
    std::size_t count = 0;
    bool isInferred = false;

    std::string label() const { return std::string(reasonLabel(reason, isOfMembers)); }
};

void addTriggerGroups(std::vector<TriggerGroup>& groups, const Rebalance& rebalance) {
    for (const RebalanceTrigger& trigger : rebalance.triggers) {
        const TriggerGroup key{.reason = shownReason(trigger), .isOfMembers = trigger.member != MemberIndex::None};
        const auto known = std::ranges::find_if(groups, [&key](const TriggerGroup& one) {
            return one.reason == key.reason && one.isOfMembers == key.isOfMembers;
        });
        TriggerGroup& group = known != groups.end() ? *known : groups.emplace_back(key);
        group.members.insert(trigger.member);
        ++group.count;
        group.isInferred = group.isInferred || trigger.certainty == Certainty::Inferred;
    }
}

// Failures first.
std::vector<TriggerGroup> triggerGroups(std::ranges::subrange<RebalanceList::Iterator> rebalances) {
    std::vector<TriggerGroup> groups;
    std::ranges::for_each(rebalances, [&groups](const Rebalance& rebalance) { addTriggerGroups(groups, rebalance); });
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
        clause = fmt::format("{} members {}", group.members.size(), hasOwnVerb ? "rejoined" : group.label());
        if (group.reason == GroupReason::Fenced) {
            clause = fmt::format("{} members were fenced", group.members.size());
        }
    } else if (group.isOfMembers) {
        const std::string verb(kMemberVerbs.at(reason));
        clause =
            fmt::format("{} {}", shortMemberName(lanes, *group.members.begin()), verb.empty() ? group.label() : verb);
    }
    return group.isInferred ? clause + " (inferred)" : clause;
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

// Empty: no member fell silent, or it had no partitions.
std::string unreadSentence(const TimelineSnapshot& timeline, const Rebalance& rebalance) {
    std::map<MemberIndex, std::int64_t> silencesMs;
    for (const RebalanceTrigger& trigger : rebalance.triggers) {
        if (trigger.lastAliveMs >= 0) {
            silencesMs[trigger.member] = trigger.timeMs - trigger.lastAliveMs;
        }
    }
    std::set<PartitionIndex> partitions;
    std::int64_t unreadMs = 0;
    for (const auto* moves : {&rebalance.moved, &rebalance.returned}) {
        for (const MovedPartition& move : *moves) {
            const auto silence = silencesMs.find(move.from);
            if (silence != silencesMs.end() || move.unreadMs >= 0) {
                partitions.insert(move.partition);
                unreadMs = std::max({unreadMs, move.unreadMs, silence != silencesMs.end() ? silence->second : 0});
            }
        }
    }
    std::size_t count = distinctCount(timeline, partitions);
    // Logs may lack the moves, and still say what the member had.
    for (const GroupIncident& incident : incidentsIn(timeline, rebalance.span)) {
        if (partitions.empty() && isFailedDeparture(incident) && incident.silentSinceMs >= 0) {
            count += incident.partitions;
            unreadMs = std::max(unreadMs, incident.timeMs - incident.silentSinceMs);
        }
    }
    if (count == 0 || timeline.type == GroupType::Share) {
        return {};
    }
    const std::string subject = countLabel(count, GroupTasks(timeline).noun()) + (count == 1 ? " was" : " were");
    return fmt::format("{} unread for {} {}.", subject, partitions.empty() ? "at least" : "up to",
                       roundedDuration(unreadMs));
}

// The longest time for which a partition was between two owners. Nothing: that is unknown for some, or none moved.
std::optional<std::int64_t> longestHandoverMs(std::ranges::subrange<RebalanceList::Iterator> rebalances) {
    std::optional<std::int64_t> longestMs;
    for (const Rebalance& rebalance : rebalances) {
        for (const MovedPartition& move : rebalance.moved) {
            if (move.from == MemberIndex::None || move.to == MemberIndex::None) {
                continue;
            }
            if (move.unownedMs < 0) {
                return std::nullopt;
            }
            longestMs = std::max(longestMs.value_or(0), move.unownedMs);
        }
    }
    return longestMs;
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
    return count == 0 ? "" : " and took " + countLabel(count, tasks.noun());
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

// How many more members joined than left. Nothing: it was no step of a deployment. `departed` has those that left in
// later steps.
std::optional<std::ptrdiff_t> replacementStep(const Rebalance& rebalance, std::set<MemberIndex>& departed,
                                              std::size_t& joins) {
    std::ptrdiff_t growth = 0;
    for (const RebalanceTrigger& trigger : rebalance.triggers) {
        const GroupReason reason = shownReason(trigger);
        if (isFailure(reason) || (reason == GroupReason::Joined && departed.contains(trigger.member))) {
            return std::nullopt;
        }
        if (reason == GroupReason::Joined) {
            ++growth;
            ++joins;
        } else if (trigger.member != MemberIndex::None &&
                   (reason == GroupReason::Left || reason == GroupReason::Unknown)) {
            --growth;
            departed.insert(trigger.member);
        }
    }
    return growth;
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

}  // namespace

// From the end, because the members that a deployment removes may have joined just before it.
std::optional<Replacement> replacementEndingAt(const TimelineSnapshot& timeline, std::size_t last) {
    const RebalanceList& all = timeline.rebalances;
    std::optional<Replacement> longest;
    std::set<MemberIndex> departed;
    std::size_t joins = 0;
    std::ptrdiff_t surplus = 0;
    std::ptrdiff_t maxSurplus = 0;
    for (std::size_t at = last + 1; at-- > 0 && maxSurplus <= kMaxSurge;) {
        const bool isClose = at == last || all[at + 1].span.fromMs - all[at].span.toMs <= kMaxReplacementPauseMs;
        const std::size_t changesBefore = joins + departed.size();
        const auto growth = replacementStep(all[at], departed, joins);
        if (!isClose || !growth || all[at].span.toMs == kStillGoing || joins + departed.size() == 0 ||
            isEmptyAfter(timeline, all[at]) || rebalanceStall(timeline, all[at]) || connectDelayAfter(timeline, at)) {
            break;
        }
        surplus += *growth;
        maxSurplus = std::max(maxSurplus, std::abs(surplus));
        if (surplus == 0 && joins > 1 && joins + departed.size() > changesBefore) {
            longest = {
                .first = at, .last = last, .members = joins, .isOneByOne = maxSurplus <= 1 && last - at + 1 >= joins};
        }
    }
    return longest;
}

std::string replacementSentence(const TimelineSnapshot& timeline, const Replacement& replacement) {
    const auto rebalances = rebalancesAt(timeline, replacement.first, replacement.last);
    std::string text =
        fmt::format("{} members were replaced{}", replacement.members, replacement.isOneByOne ? " one by one" : "");
    if (!isUndated(rebalances.front().span.fromMs)) {
        text += " in " + roundedDuration(rebalances.back().span.toMs - rebalances.front().span.fromMs);
    }
    if (std::ranges::count(triggerGroups(rebalances), GroupReason::Migration, &TriggerGroup::reason) > 0) {
        text += ", and the group protocol changed";
    }
    if (const auto longestMs = longestHandoverMs(rebalances)) {
        return fmt::format("{}. No {} was unowned for more than {}.", text, GroupTasks(timeline).noun(),
                           roundedDuration(*longestMs));
    }
    return fmt::format("{}. That took {}.", text, countLabel(rebalances.size(), "rebalance"));
}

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
    if (const std::string unread = unreadSentence(timeline, rebalance); !unread.empty()) {
        return fmt::format("{}. {}", cause, unread);
    }
    if (const auto stall = rebalanceStall(timeline, rebalance)) {
        return fmt::format("{}. The rebalance {}{}.", cause, rebalanceStallText(timeline.lanes, *stall),
                           stall->isInferred ? " (inferred)" : "");
    }
    const auto handoverMs = longestHandoverMs(only);
    const std::string unowned = handoverMs > 0 ? ", unowned for up to " + roundedDuration(*handoverMs) : "";
    if (const std::string taken = takenClause(timeline, rebalance); !taken.empty()) {
        return fmt::format("{}{}{}.", cause, taken, unowned);
    }
    const std::size_t moved = movedPartitions(timeline, only);
    if (moved == 0 || hasUnknownMoves(rebalance)) {
        return cause + '.';
    }
    return fmt::format("{}. {} moved{}.", cause, countLabel(moved, GroupTasks(timeline).noun()), unowned);
}

std::vector<std::string> rebalanceCaptions(const TimelineSnapshot& timeline, std::size_t first, std::size_t last) {
    const auto rebalances = rebalancesAt(timeline, first, last);
    std::vector<TriggerGroup> groups = triggerGroups(rebalances);
    if (groups.empty()) {
        groups.emplace_back();
    }
    std::vector<std::string> named;
    for (const TriggerGroup& group : groups) {
        const std::string who =
            group.count == 1 ? shortMemberName(timeline.lanes, *group.members.begin()) : std::to_string(group.count);
        named.push_back(group.isOfMembers ? who + ' ' + group.label() : group.label());
    }
    const std::string causes = fmt::format("{}", fmt::join(named, ", "));
    const std::size_t movedCount = movedPartitions(timeline, rebalances);
    const bool isAtLeast = std::ranges::any_of(rebalances, hasUnknownMoves);
    std::string moved = isAtLeast && movedCount == 0 ? "" : " · " + movedLabel(movedCount, isAtLeast);
    if (const auto delay = connectDelayAfter(timeline, last)) {
        moved = fmt::format(" · {} without a worker", delay->work.total());
    }
    const bool hasFailure = isFailure(groups.front().reason);
    if (first == last) {
        const Rebalance& only = rebalances.front();
        const bool isTimed =
            std::ranges::count(only.phases, RebalancePhaseKind::NotLogged, &RebalancePhase::kind) == 0 &&
            !only.isUnseen;
        return {causes + moved + (isTimed ? " · " + durationLabel(only) : ""), causes + moved, causes, named.front(),
                groups.front().label()};
    }
    if (const auto replacement = replacementEndingAt(timeline, last); replacement && replacement->first == first) {
        return {fmt::format("{} members replaced", replacement->members),
                fmt::format("{} replaced", replacement->members)};
    }
    const std::string count = countLabel(rebalances.size(), "rebalance");
    if (hasFailure) {
        return {causes + moved, causes, named.front(), groups.front().label()};
    }
    return {causes + moved, causes, count};
}

}  // namespace brokerscope
