#include "core/groups/lag/partition_owners.h"

#include "core/groups/lag/cluster_clock.h"
#include "core/groups/timeline/group_moment.h"
#include <utility>

namespace brokerscope {
namespace {

// A task reads the topics of its subtopology, and a connector is no topic.
std::vector<std::string> topicsReadBy(const TimelineSnapshot& timeline, const AssignedTopic& assigned) {
    if (timeline.type != GroupType::Streams && timeline.protocolType != "connect" &&
        assigned.role == TaskRole::Active) {
        return {assigned.name};
    }
    std::vector<std::string> topics;
    if (timeline.topology != nullptr && assigned.role == TaskRole::Active) {
        for (const auto& [topic, subtopology] : *timeline.topology) {
            if (subtopology == assigned.name) {
                topics.push_back(topic);
            }
        }
    }
    return topics;
}

// Earlier records have the coordinator's time.
std::int64_t byOurClock(std::int64_t timeMs, const EventEvidence& evidence, std::int64_t aheadMs,
                        std::int64_t watchedSinceMs) {
    const bool isEarlierRecord = evidence.source == EventSource::Offsets && timeMs < watchedSinceMs;
    return isEarlierRecord ? std::min(timeMs + aheadMs, watchedSinceMs) : timeMs;
}

}  // namespace

std::vector<TopicAndPartition> assignedPartitionKeys(const TimelineSnapshot& timeline, const Assignment& assignment) {
    std::vector<TopicAndPartition> keys;
    for (const AssignedTopic& assigned : assignment) {
        for (const std::string& topic : topicsReadBy(timeline, assigned)) {
            for (const std::int32_t partition : assigned.partitions) {
                keys.emplace_back(topic, partition);
            }
        }
    }
    return keys;
}

bool PartitionOwners::lacksSubscription(MemberIndex member, const std::string& topic) const {
    const auto subscription = subscriptions.find(member);
    return isSettled && subscription != subscriptions.end() && std::ranges::count(*subscription->second, topic) == 0;
}

PartitionOwners partitionOwners(const TimelineSnapshot& timeline, std::int64_t timeMs) {
    timeMs = std::min(timeMs, timeline.lastMs);
    const GroupLanes& lanes = timeline.lanes;
    const std::size_t current = firstEndingAfter(lanes.states, timeMs);
    if (current == lanes.states.size() || lanes.states[current].state.empty() || isBlindAt(timeline, timeMs)) {
        return {};
    }
    const std::string& state = lanes.states[current].state;
    const bool isRebalancing = !timeline.rebalances.empty() && timeline.rebalances.back().span.contains(timeMs);
    PartitionOwners result{
        .isKnown = true, .hasMembers = state != "Empty", .isSettled = state == "Stable" && !isRebalancing};
    if (isRebalancing) {
        result.rebalancingSinceMs = timeline.rebalances.back().span.fromMs;
    }
    if (!result.hasMembers && !lanes.members.empty()) {
        for (const MemberInterval& member : lanes.members.back().intervals) {
            if (member.topics != nullptr) {
                result.formerTopics.insert(member.topics->begin(), member.topics->end());
            }
        }
    }
    for (const MemberAt& at : membersAt(timeline, timeMs)) {
        const MemberLane& lane = lanes.members[static_cast<std::size_t>(at.member)];
        const MemberInterval& member = lane.intervals[at.interval];
        if (member.topics != nullptr) {
            result.topics.insert(member.topics->begin(), member.topics->end());
        }
        if (timeline.type == GroupType::Classic && member.topics != nullptr && !member.topics->empty()) {
            result.subscriptions[at.member] = member.topics;
        }
        if (lane.memberId == lanes.states[current].leader) {
            result.leader = at.member;
        }
        if (member.isAway) {
            result.awayMembers.insert(at.member);
        }
        if (member.assigned == nullptr || !lane.undecoded.empty()) {
            result.isSettled = false;
            continue;
        }
        for (TopicAndPartition& key : assignedPartitionKeys(timeline, *member.assigned)) {
            result.topics.insert(key.first);
            result.owners.try_emplace(std::move(key), at.member);
        }
    }
    const bool hasUnnamedTopic = result.topics.erase("") > 0;
    result.isSettled = result.isSettled && !hasUnnamedTopic && !result.topics.empty();
    return result;
}

std::vector<ActivePeriod> activePeriods(const TimelineSnapshot& timeline, std::int64_t aheadMs,
                                        std::int64_t watchedSinceMs) {
    std::vector<ActivePeriod> periods;
    bool isActive = false;
    bool isFirst = true;
    for (const StateInterval& state : timeline.lanes.states) {
        if (state.state.empty() || !isPlausibleTime(state.span.fromMs)) {
            continue;
        }
        const std::int64_t timeMs = byOurClock(state.span.fromMs, state.evidence, aheadMs, watchedSinceMs);
        const bool hasMembers = state.state != "Empty" && state.state != "Dead";
        if (hasMembers && !isActive) {
            const bool wasRunning =
                isFirst && state.evidence.source == EventSource::Describe && state.state == "Stable";
            periods.push_back({wasRunning ? 0 : timeMs});
        } else if (!hasMembers && isActive) {
            periods.back().toMs = timeMs;
        }
        isActive = hasMembers;
        isFirst = false;
    }
    return periods;
}

std::map<TopicAndPartition, std::vector<OwnerChange>> ownerChanges(const TimelineSnapshot& timeline,
                                                                   std::int64_t aheadMs, std::int64_t watchedSinceMs) {
    std::map<TopicAndPartition, std::vector<OwnerChange>> all;
    if (timeline.type == GroupType::Share) {
        return all;
    }
    for (const PartitionLane& lane : timeline.lanes.partitions) {
        std::vector<OwnerChange> changes;
        MemberIndex previous = MemberIndex::None;
        for (const OwnershipInterval& held : lane.intervals) {
            if (held.owner == MemberIndex::None || !isPlausibleTime(held.span.fromMs)) {
                continue;
            }
            const auto& life = timeline.lanes.members[static_cast<std::size_t>(held.owner)].intervals;
            const bool hadItBefore = previous == MemberIndex::None && (life.empty() || life.front().wasThere);
            if (std::exchange(previous, held.owner) != held.owner && !hadItBefore) {
                changes.push_back({.timeMs = byOurClock(held.span.fromMs, held.evidence, aheadMs, watchedSinceMs)});
            }
            if (!changes.empty() && !life.empty()) {
                changes.back().hasLeft = held.span.toMs <= timeline.lastMs && life.back().span.toMs <= held.span.toMs;
            }
        }
        if (!changes.empty()) {
            for (TopicAndPartition& key :
                 assignedPartitionKeys(timeline, {{lane.topic, {}, lane.role, {lane.partition}, {}}})) {
                all[std::move(key)] = changes;
            }
        }
    }
    return all;
}

}  // namespace brokerscope
