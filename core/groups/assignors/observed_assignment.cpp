#include "core/groups/assignors/observed_assignment.h"

#include "core/groups/lag/lag_status.h"
#include "core/groups/timeline/group_moment.h"
#include "core/groups/timeline/member_names.h"

#include <algorithm>
#include <numeric>

namespace brokerscope {
namespace {

constexpr std::int64_t kMinSettledMs = 5'000;

struct ObservedMember {
    AssignorMember member;
    SharedAssignment partitions;
    SharedNames topics;
};
using PartitionCounts = std::map<std::string, std::uint64_t>;

std::string assignedTopicName(const AssignedTopic& topic) {
    return topic.name.empty() ? topic.id.toString() : topic.name;
}

std::vector<ObservedMember> observedMembers(const TimelineSnapshot& timeline, std::int64_t timeMs) {
    std::vector<ObservedMember> members;
    for (const MemberAt& at : membersAt(timeline, timeMs)) {
        const MemberLane& lane = timeline.lanes.members[static_cast<std::size_t>(at.member)];
        const MemberInterval& state = lane.intervals[at.interval];
        // A broker's assignor starts from its previous target.
        members.push_back({{lane.memberId,
                            memberSortKey(lane.memberId, lane.instanceId),
                            {},
                            shortMemberName(timeline.lanes, at.member),
                            at.member},
                           state.target != nullptr ? state.target : state.assigned,
                           state.topics});
    }
    std::ranges::sort(members, {}, [](const ObservedMember& one) -> const std::string& { return one.member.sortKey; });
    return members;
}

PartitionCounts partitionCountsOf(const std::vector<ObservedMember>& members, std::span<const PartitionLag> listed) {
    PartitionCounts counts;
    const auto include = [](std::uint64_t& count, std::int64_t partition) {
        count = std::max(count, static_cast<std::uint64_t>(std::max<std::int64_t>(partition + 1, 0)));
    };
    for (const ObservedMember& member : members) {
        for (const AssignedTopic& topic : *member.partitions) {
            if (topic.role != TaskRole::Active) {
                continue;
            }
            for (const std::int32_t partition : topic.partitions) {
                include(counts[assignedTopicName(topic)], partition);
            }
        }
        if (member.topics != nullptr) {
            std::ranges::for_each(*member.topics, [&counts](const std::string& topic) { counts.try_emplace(topic); });
        }
    }
    for (const PartitionLag& row : listed) {
        if (const auto count = counts.find(row.topic); count != counts.end() && row.logEnd >= 0) {
            include(count->second, row.partition);
        }
    }
    return counts;
}

void addObservedMember(ObservedAssignment& observed, ObservedMember one, bool hasTopicNames) {
    AssignorGroup& group = observed.group;
    for (const AssignedTopic& topic : *one.partitions) {
        if (topic.role != TaskRole::Active) {
            continue;
        }
        const std::uint32_t index = group.topicIndex(assignedTopicName(topic));
        for (const std::int32_t partition : topic.partitions) {
            if (partition >= 0) {
                std::uint32_t& owner = group.owners[index][static_cast<std::size_t>(partition)];
                observed.ownedTwice += owner != kNoOwner ? 1 : 0;
                owner = static_cast<std::uint32_t>(group.members.size());
            }
        }
    }
    std::vector<std::uint32_t>& topics = one.member.topics;
    if (one.topics == nullptr || one.topics->empty() || !hasTopicNames) {
        observed.areSubscriptionsAssumed = true;
        topics.resize(group.topics.size());
        std::iota(topics.begin(), topics.end(), 0);
    } else {
        for (const std::string& topic : std::set(one.topics->begin(), one.topics->end())) {
            topics.push_back(group.topicIndex(topic));
        }
    }
    group.members.push_back(std::move(one.member));
}

// Members' own heartbeats show rebalances, but no state of the group.
std::int64_t momentBetweenRebalances(const TimelineSnapshot& timeline, std::int64_t timeMs) {
    constexpr std::size_t kMaxTriedRebalances = 10;
    const RebalanceList& all = timeline.rebalances;
    const std::size_t ended = firstEndingAfter(all, timeMs);
    for (std::size_t next = ended; next > 0 && ended - next < kMaxTriedRebalances; --next) {
        const bool isOver = next < all.size() && all[next].span.fromMs <= timeMs;
        const std::int64_t momentMs = isOver ? std::midpoint(all[next - 1].span.toMs, all[next].span.fromMs) : timeMs;
        if (!membersAt(timeline, momentMs).empty()) {
            return momentMs;
        }
    }
    return timeMs;
}

void addRates(ObservedAssignment& observed, const GroupLag& lag) {
    std::map<std::pair<std::string_view, std::int32_t>, std::int64_t> known;
    for (std::size_t at = 0; at < lag.status->partitions.size(); ++at) {
        known[{(*lag.partitions)[at].topic, (*lag.partitions)[at].partition}] =
            lag.status->partitions[at].writtenPerHour;
    }
    const AssignorGroup& group = observed.group;
    std::vector<std::vector<std::int64_t>> rates(group.topics.size());
    for (std::size_t topic = 0; topic < rates.size(); ++topic) {
        for (std::int32_t partition = 0; partition < std::ssize(group.owners[topic]); ++partition) {
            const auto rate = known.find({group.topics[topic], partition});
            if (rate == known.end() || rate->second < 0) {
                return;
            }
            rates[topic].push_back(rate->second);
        }
    }
    observed.writtenPerHour = std::move(rates);
}

}  // namespace

std::int64_t settledMoment(const TimelineSnapshot& timeline, std::int64_t timeMs) {
    const auto& states = timeline.lanes.states;
    std::optional<std::int64_t> briefMs;
    for (std::size_t at = std::min(firstEndingAfter(states, timeMs) + 1, states.size()); at-- > 0;) {
        const LaneSpan& span = states[at].span;
        if (states[at].state != "Stable" || span.fromMs > timeMs) {
            continue;
        }
        if (span.contains(timeMs)) {
            // An inferred state outlasts the last member.
            return membersAt(timeline, timeMs).empty() ? momentBetweenRebalances(timeline, timeMs) : timeMs;
        }
        // At its ends, members are still taking their partitions or already giving them up.
        const std::int64_t middleMs = std::midpoint(span.fromMs, span.toMs);
        if (span.toMs - span.fromMs >= kMinSettledMs) {
            return middleMs;
        }
        briefMs = briefMs.value_or(middleMs);
    }
    return briefMs ? *briefMs : momentBetweenRebalances(timeline, timeMs);
}

Result<ObservedAssignment> observedAssignment(const TimelineSnapshot& timeline, std::int64_t timeMs,
                                              const GroupLag& lag) {
    std::vector<ObservedMember> members = observedMembers(timeline, timeMs);
    const auto& states = timeline.lanes.states;
    const std::size_t at = firstEndingAfter(states, timeMs);
    const StateInterval state = at < states.size() ? states[at] : StateInterval();
    if (members.empty()) {
        return failure(MessageId::Other, {"The group has no members at that time"});
    }
    if (state.state.ends_with("Rebalance") || state.state == "Assigning") {
        return failure(MessageId::Other, {"The group is rebalancing"});
    }
    if (std::ranges::any_of(members, [](const ObservedMember& one) { return one.partitions == nullptr; })) {
        return failure(MessageId::Other, {"The sources do not show every member's partitions"});
    }
    ObservedAssignment observed;
    observed.timeMs = timeMs;
    observed.assignorName = state.assignor;
    observed.isOfBroker = state.type != GroupType::Classic && state.type != GroupType::Unknown;
    observed.isShared = state.type == GroupType::Share;
    observed.isOfConsumers = !observed.isShared && state.type != GroupType::Streams && state.assignor != "stream" &&
                             (timeline.protocolType.empty() || timeline.protocolType == "consumer");
    observed.assignor = observed.isOfConsumers ? assignorOfProtocol(state.assignor, observed.isOfBroker) : std::nullopt;
    observed.areCountsAssumed = lag.partitions == nullptr || state.span.toMs != kStillGoing || !observed.isOfConsumers;
    const PartitionCounts counts =
        partitionCountsOf(members, observed.areCountsAssumed ? std::span<const PartitionLag>() : *lag.partitions);
    const std::uint64_t total =
        std::accumulate(counts.begin(), counts.end(), std::uint64_t{0},
                        [](std::uint64_t sum, const auto& topic) { return sum + topic.second; });
    if (const auto checked = checkAssignorLimits(members.size(), counts.size(), total); !checked) {
        return std::unexpected(checked.error());
    }
    for (const auto& [topic, count] : counts) {
        observed.group.topics.push_back(topic);
        observed.group.owners.emplace_back(count, kNoOwner);
    }
    const bool hasTopicNames = std::ranges::none_of(members, [](const ObservedMember& one) {
        return std::ranges::any_of(*one.partitions, [](const AssignedTopic& topic) { return topic.name.empty(); });
    });
    for (ObservedMember& member : members) {
        addObservedMember(observed, std::move(member), hasTopicNames && observed.isOfConsumers);
    }
    if (!observed.areCountsAssumed && lag.status != nullptr) {
        addRates(observed, lag);
    }
    return observed;
}

}  // namespace brokerscope
