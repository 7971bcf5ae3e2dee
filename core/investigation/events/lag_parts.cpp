#include "core/investigation/events/event_part.h"

#include "core/base/strings/counted.h"
#include "core/base/strings/rounded_duration.h"
#include "core/groups/causes/member_progress.h"
#include "core/groups/lag/group_activity.h"
#include "core/groups/timeline/member_names.h"
#include "core/investigation/detectors/lag_findings.h"
#include "core/investigation/findings/finding_catalog.h"

#include <fmt/format.h>
#include <numeric>

#include <algorithm>

namespace brokerscope {
namespace {

std::string ongoingSentence(const LagEpisode& episode) {
    const LagEpisode::Part& worst = episode.longestPart();
    const std::string name = worst.name();
    const auto count = static_cast<std::size_t>(std::ranges::count_if(episode.parts, &LagEpisode::Part::isConfirmed));
    std::string others;
    if (count > 1) {
        others = fmt::format(" So far this affects {} partitions.", count);
    }
    std::string length = roundedDuration(worst.lengthMs());
    if (worst.isLowerBound) {
        length.insert(0, "at least ");
    }
    switch (episode.state) {
        case LagState::Stuck:
            return fmt::format("{} has been stuck at offset {} for {}.{}", name, worst.unreadOffset, length, others);
        case LagState::Blocked:
            return fmt::format("{} is blocked by an open transaction.{}", name, others);
        case LagState::Stopped:
            return fmt::format("The group has stopped, and records wait in {}.", counted(count, "partition"));
        case LagState::Unassigned:
            return fmt::format("{} has no owner.{}", name, others);
        case LagState::Expired:
            return fmt::format("Records of {} were deleted before they were committed.{}", name, others);
        default:
            return fmt::format("The lag of {} is growing.{}", name, others);
    }
}

// "orders-3 at offset 50", "6 partitions"
std::string episodeSummary(const LagEpisode& episode) {
    const LagEpisode::Part& longest = episode.longestPart();
    if (episode.state == LagState::Stopped || (episode.state == LagState::Unassigned && episode.partitionCount() > 1)) {
        return {};
    }
    if (episode.partitionCount() > 1) {
        return counted(episode.partitionCount(), "partition");
    }
    if (episode.state == LagState::Stuck && longest.unreadOffset >= 0) {
        return fmt::format("{} at offset {}", longest.name(), longest.unreadOffset);
    }
    return longest.name();
}

// Partitions may have moved as it ended.
LagEpisode firstHalfOf(LagEpisode episode) {
    for (LagEpisode::Part& part : episode.parts) {
        part.toMs = std::midpoint(part.fromMs, part.toMs);
    }
    return episode;
}

void addSharedOwner(const TimelineSnapshot& timeline, const LagEpisode& episode, InvestigationEvent& event) {
    const bool isPastStall = episode.state == LagState::Stuck && !episode.isOpen();
    const auto owner = sharedOwner(timeline, isPastStall ? firstHalfOf(episode) : episode);
    if (!owner) {
        return;
    }
    if (owner->host.empty()) {
        event.memberId = timeline.lanes.members[static_cast<std::size_t>(*owner->members.begin())].memberId;
    }
    if (episode.state == LagState::Stuck && episode.partitionCount() == 1) {
        event.message += fmt::format(" Its owner {} {}.", episode.isOngoing() ? "is" : "was", owner->name);
        return;
    }
    event.summary = owner->name;
    event.message += fmt::format(" This {} only {}.", episode.isOngoing() ? "affects" : "affected", owner->name);
}

void addOddRecord(const GroupLag& lag, const LagEpisode::Part& stall, InvestigationEvent& event) {
    if (const OddRecord odd = lag.oddRecordAt({stall.topic, stall.partition, stall.committed}); odd.offset >= 0) {
        event.blockingRecord = {stall.topic, stall.partition, odd.offset};
        event.message += fmt::format(" Offset {} of {} {}.", odd.offset, stall.name(), odd.oddity);
    }
}

EventPart episodePart(const TimelineSnapshot& timeline, const GroupLag& lag, const LagEpisode& episode) {
    EventPart part{.kind = EventPart::Kind::Lag,
                   .event = {.fromMs = episode.fromMs(),
                             .toMs = episode.toMs(),
                             .message = episode.pastText() + '.',
                             .caption = findingCatalog().at(std::string(findingCodeOf(episode.state))).title,
                             .summary = episodeSummary(episode),
                             .condition = std::string(lagCondition(episode.state)),
                             .needsAttention = true,
                             .isUnfinished = episode.isOpen() && !episode.isOngoing()},
                   .state = episode.state};
    InvestigationEvent& event = part.event;
    // It lasts from where its partitions were last read until they are read again.
    for (const UnreadPeriod& period : periodsOfEpisode(timeline, episode)) {
        part.partitions.insert(period.partition);
        event.fromMs = std::min(event.fromMs, period.fromMs);
        if (period.toMs != kStillGoing) {
            event.toMs = std::max(event.toMs, period.toMs);
        }
    }
    for (const LagEpisode::Part& share : episode.parts) {
        part.topics.insert(share.topic);
    }
    if (episode.isOngoing()) {
        event.toMs = kStillGoing;
        event.message = ongoingSentence(episode);
    }
    if (episode.state == LagState::Stopped) {
        event.kind = EventKind::Outage;
    } else if (episode.state == LagState::Stuck) {
        addOddRecord(lag, episode.longestPart(), event);
    }
    if (episode.state == LagState::Growing || (episode.state == LagState::Stuck && !event.blockingRecord)) {
        addSharedOwner(timeline, episode, event);
    }
    return part;
}

EventPart silencePart(const TimelineSnapshot& timeline, const SilentMember& silent) {
    EventPart part{.kind = EventPart::Kind::Lag,
                   .event = {.fromMs = silent.commitMs,
                             .toMs = kStillGoing,
                             .message = fmt::format("{} stopped committing. It holds {}, where records wait.",
                                                    silent.name, counted(silent.partitions, "partition")),
                             .memberId = silent.memberId,
                             .caption = findingKinds().at("CONSUMER_STUCK/member").title,
                             .summary = silent.name,
                             .needsAttention = true,
                             .isTransient = true},
                   .state = LagState::Stuck};
    const MemberIndex member = findMember(timeline.lanes, silent.memberId);
    for (std::uint32_t at = 0; at < timeline.lanes.partitions.size(); ++at) {
        const auto& intervals = timeline.lanes.partitions[at].intervals;
        if (!intervals.empty() && intervals.back().owner == member && intervals.back().span.toMs > timeline.lastMs) {
            part.partitions.insert(PartitionIndex{at});
        }
    }
    return part;
}

}  // namespace

std::vector<EventPart> lagParts(const TimelineSnapshot& timeline, const GroupLag& lag) {
    std::vector<EventPart> parts;
    for (const LagEpisode& episode : episodesOf(lag)) {
        parts.push_back(episodePart(timeline, lag, episode));
    }
    if (!parts.empty() && lag.episodes->omitted > 0) {
        const std::int64_t firstMs = std::ranges::min(episodesOf(lag), {}, &LagEpisode::fromMs).fromMs();
        const std::string message =
            fmt::format("Earlier problems of its lag that are no longer stored: {}.", lag.episodes->omitted);
        parts.push_back({.kind = EventPart::Kind::OtherMark,
                         .event = {.fromMs = firstMs, .toMs = firstMs, .message = message, .isTransient = true}});
    }
    for (const SilentMember& silent : stillSilentMembers(timeline, lag)) {
        if (!silent.isStuck) {
            parts.push_back(silencePart(timeline, silent));
        }
    }
    return parts;
}

}  // namespace brokerscope
