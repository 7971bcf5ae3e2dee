#include "core/groups/timeline/rebalance_stall.h"

#include "core/base/strings/rounded_duration.h"
#include "core/groups/events/undated_time.h"
#include "core/groups/timeline/commit_rhythm.h"
#include "core/groups/timeline/departures.h"
#include "core/groups/timeline/group_moment.h"
#include "core/groups/timeline/group_tasks.h"
#include "core/groups/timeline/member_names.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

// A member commits within this time before it revokes, and after it is assigned partitions.
constexpr std::int64_t kCommitAroundRebalanceMs = 10'000;
constexpr std::int64_t kDepartureDelayMs = 2'000;  // a timeout interrupts the rebalance that waited for it

std::size_t ownedPartitions(const TimelineSnapshot& timeline, std::int64_t timeMs) {
    std::size_t count = 0;
    for (const auto& [member, interval] : membersAt(timeline, timeMs)) {
        const SharedAssignment& assigned =
            timeline.lanes.members[static_cast<std::size_t>(member)].intervals[interval].assigned;
        count += assigned != nullptr ? GroupTasks(timeline).activeCount(*assigned) : 0;
    }
    return count;
}

// Records show only the end of an eager rebalance. A pause of the commits may also be a quiet topic or a stalled
// coordinator, so it counts only if a member came or left on purpose, and the commits then resumed at once.
std::optional<RebalanceStall> inferredEagerStall(const TimelineSnapshot& timeline, const Rebalance& rebalance) {
    const bool isDeliberate = std::ranges::all_of(rebalance.triggers, [](const RebalanceTrigger& trigger) {
        return trigger.reason == GroupReason::Joined || trigger.reason == GroupReason::Left ||
               trigger.reason == GroupReason::SubscriptionChanged;
    });
    const std::int64_t endMs = rebalance.span.toMs;
    const LaneSpan lastMoments{.fromMs = endMs - kCommitAroundRebalanceMs, .toMs = endMs};
    const auto gap = isDeliberate ? longestCommitGap(timeline, lastMoments, kMinRebalanceStallMs) : std::nullopt;
    if (!gap || !gap->isUnusual || !gap->hasResumed || gap->toMs > endMs + kCommitAroundRebalanceMs) {
        return std::nullopt;
    }
    // The last member commits as it closes. That is no resumption, and nobody has waited for it.
    if (membersAt(timeline, endMs).empty()) {
        return std::nullopt;
    }
    RebalanceStall stall{.fromMs = gap->fromMs, .toMs = std::min(gap->toMs, endMs), .isInferred = true};
    if (const std::size_t at = firstEndingAfter(timeline.rebalances, endMs - 1); at > 0) {
        stall.fromMs = std::max(stall.fromMs, timeline.rebalances[at - 1].span.toMs);
    }
    return stall;
}

std::optional<RebalanceStall> eagerStall(const TimelineSnapshot& timeline, const Rebalance& rebalance) {
    const bool isTimed =
        std::ranges::count(rebalance.phases, RebalancePhaseKind::NotLogged, &RebalancePhase::kind) == 0;
    std::optional<RebalanceStall> stall;
    if (isTimed && rebalance.durationMs() >= 0) {
        stall = {.fromMs = rebalance.span.fromMs, .toMs = rebalance.span.toMs, .member = rebalance.slowest};
    } else {
        stall = inferredEagerStall(timeline, rebalance);
    }
    if (stall && stall->lengthMs() >= kMinRebalanceStallMs) {
        stall->partitions = ownedPartitions(timeline, rebalance.span.fromMs - 1);
    }
    return stall;
}

std::optional<RebalanceStall> revocationStall(const TimelineSnapshot& timeline, const Rebalance& rebalance) {
    const RebalancePhase& phase = rebalance.slowestPhase;
    if (rebalance.slowest == MemberIndex::None || phase.kind != RebalancePhaseKind::Revoke) {
        return std::nullopt;
    }
    const auto& intervals = timeline.lanes.members[static_cast<std::size_t>(rebalance.slowest)].intervals;
    const std::size_t at = firstEndingAfter(intervals, phase.span.fromMs);
    if (at == intervals.size() || intervals[at].pendingRevocation == nullptr) {
        return std::nullopt;
    }
    return RebalanceStall{.kind = RebalanceStall::Kind::Revocation,
                          .fromMs = phase.span.fromMs,
                          .toMs = phase.span.toMs,
                          .partitions = partitionCount(*intervals[at].pendingRevocation),
                          .member = rebalance.slowest};
}

// The time before the rebalance does not count: the group may have been empty.
std::optional<RebalanceStall> unownedStall(const Rebalance& rebalance) {
    RebalanceStall stall{.kind = RebalanceStall::Kind::Unowned,
                         .fromMs = rebalance.span.toMs,
                         .toMs = rebalance.span.toMs,
                         .member = rebalance.slowest};
    for (const MovedPartition& move : rebalance.moved) {
        const std::int64_t unownedMs = std::min(move.unownedMs, rebalance.durationMs());
        if (move.from != MemberIndex::None && move.to != MemberIndex::None && unownedMs >= kMinRebalanceStallMs) {
            stall.fromMs = std::min(stall.fromMs, stall.toMs - unownedMs);
            ++stall.partitions;
        }
    }
    return stall;
}

}  // namespace

std::optional<RebalanceStall> rebalanceStall(const TimelineSnapshot& timeline, const Rebalance& rebalance) {
    // Connect leaves tasks unassigned on purpose, and members of a share group own nothing.
    if (rebalance.span.toMs == kStillGoing || isUndated(rebalance.span.fromMs) || timeline.protocolType == "connect" ||
        rebalance.type == GroupType::Share) {
        return std::nullopt;
    }
    const auto isLong = [](const std::optional<RebalanceStall>& stall) {
        return stall && stall->partitions > 0 && stall->lengthMs() >= kMinRebalanceStallMs;
    };
    auto stall = rebalance.mode == "eager" ? eagerStall(timeline, rebalance) : revocationStall(timeline, rebalance);
    if (!isLong(stall)) {
        stall = unownedStall(rebalance);
    }
    if (!isLong(stall)) {
        return std::nullopt;
    }
    const LaneSpan period{.fromMs = std::min(stall->fromMs, rebalance.span.fromMs),
                          .toMs = rebalance.span.toMs + kDepartureDelayMs};
    return std::ranges::any_of(incidentsIn(timeline, period), isFailedDeparture) ? std::nullopt : stall;
}

std::string rebalanceStallText(const GroupLanes& lanes, const RebalanceStall& stall) {
    const std::string partitions = fmt::format("{} partition{}", stall.partitions, stall.partitions == 1 ? "" : "s");
    const std::string length = roundedDuration(stall.lengthMs());
    const std::string member = shortMemberName(lanes, stall.member);
    const std::string slowest = member.empty() ? "" : ", waiting for " + member;
    switch (stall.kind) {
        case RebalanceStall::Kind::Revocation:
            return fmt::format("waited {} for {} to revoke {}", length, member, partitions);
        case RebalanceStall::Kind::Unowned:
            return fmt::format("left {} unowned for up to {}{}", partitions, length, slowest);
        case RebalanceStall::Kind::Eager:
            break;
    }
    return fmt::format("stopped {} for up to {}{}", partitions, length, slowest);
}

}  // namespace brokerscope
