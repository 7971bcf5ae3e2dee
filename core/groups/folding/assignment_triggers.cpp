#include "core/groups/folding/assignment_triggers.h"
#include "core/groups/events/member_details.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

// Between the two generations of a cooperative rebalance, some partitions are in no assignment.
constexpr std::int64_t kMinKnownMs = 5'000;
// A probe is scheduled by the leader's clock, and starts with its next poll.
constexpr std::int64_t kProbeToleranceMs = 1'000;
constexpr std::int64_t kMaxProbeDelayMs = 10'000;
// A record shows only the end of the joins, which may take the default rebalance timeout.
constexpr std::int64_t kMaxRecordedProbeDelayMs = 300'000;

bool hasTrigger(const TimelineState& state, GroupReason reason) {
    return std::ranges::any_of(
               state.group.hints,
               [&](const TriggerHint& hint) { return hint.reason == reason && hint.timeMs == state.momentMs; }) ||
           (state.group.open.isOpen &&
            std::ranges::count(state.rebalances.back().triggers, reason, &RebalanceTrigger::reason) > 0);
}

// How many partitions the topic had before this rebalance; 0: unknown.
std::int32_t partitionsBefore(TimelineState& state, const GroupEvent& event, const std::string& topic) {
    if (state.group.pending.grownTopic == topic) {
        return state.group.pending.partitionsBefore;
    }
    // Members' own requests may show only a part of the group.
    if (event.evidence.source == EventSource::Exchange || isTextLog(event.evidence.source) ||
        state.group.log.hasUnknownOwners) {
        return 0;
    }
    const std::vector<PartitionIndex> lanes = state.directory.partitionsOf(topic);
    const bool isWhole = std::ranges::all_of(lanes, [&](PartitionIndex index) {
        const PartitionLane& lane = state.lane(index);
        return lane.partition < std::ssize(lanes) && !lane.intervals.empty() &&
               lane.intervals.front().span.fromMs <= state.momentMs - kMinKnownMs;
    });
    return isWhole ? static_cast<std::int32_t>(lanes.size()) : 0;
}

// True: this assignment is the one that Connect had scheduled.
bool followScheduledDelay(TimelineState& state, const MemberStatus& status) {
    constexpr std::int64_t kDelayToleranceMs = 10'000;
    PendingCauses& pending = state.group.pending;
    if (status.details == nullptr) {
        return false;
    }
    const bool wasWaiting = std::exchange(pending.delayMs, status.details->delayMs) > 0;
    if (!wasWaiting || pending.delayMs > 0) {
        return false;
    }
    // What is not assigned now was deleted meanwhile.
    for (std::uint32_t index = 0; index < state.partitions.size(); ++index) {
        if (state.partitions[index].unownedSinceMs >= 0) {
            state.touch(PartitionIndex{index});
        }
    }
    return std::abs(state.momentMs - pending.delayEndMs) <= kDelayToleranceMs;
}

std::optional<TriggerHint> connectTrigger(TimelineState& state, const GroupEvent& event, const MemberStatus& status,
                                          MemberIndex member) {
    MemberCell& cell = state.member(member);
    const bool isWire = event.evidence.source == EventSource::Exchange;
    const bool hadRevoked =
        !isWire && status.assigned && cell.now.assigned && status.epoch > cell.now.epoch &&
        std::exchange(cell.activity.hasRevoked, !assignmentMinus(*cell.now.assigned, *status.assigned).empty());
    const auto before = state.group.pending.configOffset;
    state.group.pending.configOffset = std::max(before, status.configOffset);
    if (followScheduledDelay(state, status)) {
        return TriggerHint{.reason = GroupReason::Rejoined,
                           .member = member,
                           .timeMs = event.timeMs,
                           .certainty = Certainty::Inferred,
                           .evidence = event.evidence,
                           .words = "Connect's scheduled delay had ended",
                           .isWeak = true};
    }
    // Weak: a new session key raises the offset too, without a rebalance.
    if (before && status.configOffset > before && !hasTrigger(state, GroupReason::ConfigChanged)) {
        return TriggerHint{GroupReason::ConfigChanged,
                           isWire ? member : MemberIndex::None,
                           event.timeMs,
                           Certainty::Inferred,
                           event.evidence,
                           fmt::format("config offset {} to {}", *before, *status.configOffset),
                           true};
    }
    if (hadRevoked) {
        return TriggerHint{GroupReason::Rejoined,
                           member,
                           event.timeMs,
                           Certainty::Inferred,
                           event.evidence,
                           "it had revoked connectors or tasks",
                           true};
    }
    return std::nullopt;
}

}  // namespace

std::optional<TriggerHint> triggerInStatus(TimelineState& state, const GroupEvent& event, const MemberStatus& status,
                                           MemberIndex member) {
    if (state.isConnect()) {
        return connectTrigger(state, event, status, member);
    }
    if (!state.isClassic() || !status.assigned) {
        return std::nullopt;
    }
    for (const AssignedTopic& topic : *status.assigned) {
        if (topic.name.empty() || topic.partitions.empty() || topic.role != TaskRole::Active ||
            state.directory.known(state.directory.topic(topic), topic.partitions.back()) != PartitionIndex::None) {
            continue;
        }
        const std::int32_t before = partitionsBefore(state, event, topic.name);
        if (before > 0 && topic.partitions.back() >= before) {
            state.group.pending.grownTopic.clear();
            if (!hasTrigger(state, GroupReason::MetadataChanged)) {
                return TriggerHint{GroupReason::MetadataChanged,
                                   MemberIndex::None,
                                   event.timeMs,
                                   Certainty::Inferred,
                                   event.evidence,
                                   fmt::format("partitions were added to {}, which had {}", topic.name, before),
                                   true};
            }
        }
    }
    return std::nullopt;
}

void noteScheduledProbe(TimelineState& state, MemberIndex member) {
    const MemberCell& cell = state.member(member);
    ScheduledProbe& probe = state.group.pending.probe;
    const std::int64_t dueMs = cell.isPresent && cell.now.details != nullptr ? cell.now.details->nextProbeMs : -1;
    if (dueMs > state.momentMs && dueMs != probe.dueMs) {
        probe = {.dueMs = dueMs, .member = member, .evidence = cell.assignment.evidence};
    } else if (dueMs < 0 && probe.member == member) {
        probe = {};
    }
}

std::optional<TriggerHint> takeDueProbe(TimelineState& state, const Said& began) {
    ScheduledProbe& probe = state.group.pending.probe;
    if (!state.isClassic() || !state.present.contains(probe.member) ||
        probe.dueMs > state.momentMs + kProbeToleranceMs) {
        return std::nullopt;
    }
    std::int64_t earliestMs = state.momentMs - kMaxProbeDelayMs;
    if (began.evidence.source == EventSource::Offsets) {
        earliestMs = state.momentMs - kMaxRecordedProbeDelayMs;
    } else if (began.evidence.source == EventSource::Describe) {
        earliestMs = began.earliestMs - kMaxProbeDelayMs;
    }
    probe.member = MemberIndex::None;
    if (probe.dueMs < earliestMs) {
        return std::nullopt;
    }
    return TriggerHint{.reason = GroupReason::Probing,
                       .timeMs = state.momentMs,
                       .certainty = Certainty::Inferred,
                       .evidence = probe.evidence,
                       .words = "Kafka Streams had scheduled it, to check whether its warm-up tasks have caught up"};
}

}  // namespace brokerscope
