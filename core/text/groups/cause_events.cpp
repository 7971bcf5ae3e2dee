#include "core/text/groups/cause_events.h"

#include "core/groups/causes/fatal_partition.h"
#include "core/groups/causes/member_progress.h"
#include "core/groups/lag/group_activity.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope {
namespace {

// The stall lasts longer than any pause between two owners, and may outlast the rebalances.
void addStall(const TimelineSnapshot& timeline, const GroupLag& lag, const FatalPartition& fatal,
              const LagEpisode::Part& stall, EventSentence& event) {
    const std::int64_t endMs = std::min(std::max(event.toMs, stall.toMs), std::max(lag.timeMs, timeline.lastMs));
    event.cost = unreadWithLag(timeline, lag)->costWithin(std::min(event.fromMs, stall.fromMs), endMs);
    for (Figure* figure : {&event.cost.longestMs, &event.cost.partitionMs}) {
        if ((stall.isOpen || stall.isLowerBound) && figure->bound == Figure::Bound::About) {
            figure->bound = Figure::Bound::AtLeast;
        }
    }
    event.toMs = stall.isConfirmed ? kStillGoing : endMs;
    event.severity = stall.isConfirmed ? Severity::Error : Severity::Warning;
    event.cause += ' ' + fatal.stallText() + '.';
    event.blockingRecord = {.topic = fatal.topic, .partition = fatal.partition, .offset = fatal.recordOffset()};
}

}  // namespace

std::vector<LaneSpan> addFatalPartitions(const TimelineSnapshot& timeline, const GroupLag& lag,
                                         std::span<EventSentence> ofTimeline) {
    const auto runs = rebalanceRuns(timeline);
    std::vector<LaneSpan> periods;
    for (EventSentence& event : ofTimeline) {
        const std::size_t position = runs->positionAt(event.toMs);
        const bool isOfRun = (event.kind == EventKind::CrashLoop || event.kind == EventKind::Restart) &&
                             position < runs->list.size() && runs->list[position].fromMs == event.fromMs;
        const auto fatal = isOfRun ? fatalPartition(timeline, position, lag) : std::nullopt;
        if (!fatal) {
            continue;
        }
        event.kind = EventKind::CrashLoop;
        event.caption = "Crash loop";
        event.severity = Severity::Warning;
        event.isRoutine = false;
        event.summary = fmt::format("Crash loop on {}: {} members died", fatal->name(), fatal->owners);
        event.cause = fatal->deathsText() + " (inferred).";
        event.headline = "Crash loop on " + fatal->name();
        if (fatal->stall) {
            addStall(timeline, lag, *fatal, *fatal->stall, event);
        }
        event.message = event.cause;
        periods.push_back({.fromMs = event.fromMs, .toMs = event.toMs});
    }
    return periods;
}

void addSharedOwner(const TimelineSnapshot& timeline, const GroupLag& lag, const LagEpisode& episode,
                    EventSentence& event) {
    const bool isGrowth = episode.state == LagState::Growing;
    const auto owner = isGrowth || episode.state == LagState::Stuck ? sharedOwner(timeline, episode) : std::nullopt;
    if (!owner || (!isGrowth && episode.partitionCount() == 1)) {
        return;
    }
    if (owner->host.empty()) {
        event.memberId = timeline.lanes.members[static_cast<std::size_t>(*owner->members.begin())].memberId;
    }
    const auto cause = isGrowth && episode.isOngoing() ? growthCause(timeline, lag) : std::nullopt;
    if (!cause) {
        event.message += fmt::format(" This affect{} only {}.", episode.isOngoing() ? "s" : "ed", owner->name);
        return;
    }
    event.message.insert(0, cause->text + ". ");
    if (cause->isSlow) {
        event.summary = owner->host.empty() ? "One slow member: " + owner->name : "One slow host: " + owner->host;
        event.headline = event.summary;
    }
}

}  // namespace brokerscope
