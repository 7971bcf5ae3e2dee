#include "core/investigation/detectors/owner_findings.h"

#include "core/base/saturated.h"
#include "core/base/strings/counted.h"
#include "core/base/strings/rounded_duration.h"
#include "core/groups/causes/member_progress.h"
#include "core/groups/lag/group_activity.h"
#include "core/groups/timeline/member_names.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope {
namespace {

void reportOwner(std::string_view code, const TimelineSnapshot& timeline, const SharedOwner& owner,
                 Occurrence occurrence, FindingTallies& tallies) {
    FindingSubject subject{.group = timeline.group};
    if (owner.host.empty()) {
        const MemberLane& member = timeline.lanes.members[static_cast<std::size_t>(*owner.members.begin())];
        subject.clientId = member.clientId.empty() ? std::nullopt : std::optional(member.clientId);
        occurrence.memberId = member.memberId;
    }
    tallies.hit(code, subject, occurrence);
}

Occurrence occurrenceOfEpisode(const LagEpisode& episode, const GroupLag& lag) {
    Occurrence occurrence{.timeMs = episode.toMs(),
                          .evidence = {},
                          .lastedMs = episode.toMs() - episode.fromMs(),
                          .values = {.isOngoing = episode.isOngoing()}};
    for (std::size_t at = 0; episode.isOngoing() && lag.status != nullptr && at < lag.status->partitions.size(); ++at) {
        const PartitionVerdict& verdict = lag.status->partitions[at];
        if (verdict.state == episode.state && verdict.lastCommit.offset >= 0) {
            occurrence.records.push_back(verdict.lastCommit);
        }
    }
    return occurrence;
}

void reportGrowth(const TimelineSnapshot& timeline, const GroupLag& lag, const LagEpisode& episode,
                  FindingTallies& tallies) {
    const auto cause = growthCause(timeline, lag);
    if (!cause) {
        return;
    }
    const auto& verdicts = lag.status->partitions;
    std::int64_t unread = 0;
    for (std::size_t at = 0; at < verdicts.size(); ++at) {
        if (verdicts[at].state == LagState::Growing) {
            unread = saturatedSum(unread, (*lag.partitions)[at].lag.value_or(0));
        }
    }
    const auto count = std::ranges::count(verdicts, LagState::Growing, &PartitionVerdict::state);
    Occurrence growth = occurrenceOfEpisode(episode, lag);
    growth.detail = fmt::format("{}. The lag is {} in {}", cause->text, unread,
                                count == 1 ? episode.longestPart().name() : fmt::format("{} partitions", count));
    std::string_view code = "LAG_GROWING/load";
    if (cause->isSlow) {
        code = cause->owner.host.empty() ? "LAG_GROWING/member" : "LAG_GROWING/host";
    }
    reportOwner(code, timeline, cause->owner, std::move(growth), tallies);
}

void reportSilentMembers(const TimelineSnapshot& timeline, const GroupLag& lag, FindingTallies& tallies) {
    for (const SilentMember& silent : stillSilentMembers(timeline, lag)) {
        if (silent.isStuck) {
            continue;
        }
        const std::string detail =
            fmt::format("{} has not committed for {}, and usually does every {}. Records wait in its {}", silent.name,
                        roundedDuration(lag.timeMs - silent.sinceMs), roundedDuration(silent.usualMs),
                        counted(silent.partitions, "partition"));
        reportOwner("CONSUMER_STUCK/member", timeline,
                    {.members = {findMember(timeline.lanes, silent.memberId)}, .host = {}, .peers = {}, .name = {}},
                    {.timeMs = lag.timeMs,
                     .evidence = {},
                     .detail = detail,
                     .events = {silent.commit},
                     .lastedMs = lag.timeMs - silent.sinceMs,
                     .values = {.isOngoing = true}},
                    tallies);
    }
}

}  // namespace

void reportSharedOwners(const TimelineSnapshot& timeline, const GroupLag& lag, FindingTallies& tallies) {
    reportSilentMembers(timeline, lag, tallies);
    for (const LagEpisode& episode : episodesOf(lag)) {
        const bool isPastGrowth = episode.state == LagState::Growing && !episode.isOpen();
        const bool isStall = episode.state == LagState::Stuck && episode.isOngoing();
        const auto owner = isPastGrowth || isStall ? sharedOwner(timeline, episode) : std::nullopt;
        Occurrence occurrence = occurrenceOfEpisode(episode, lag);
        if (episode.state == LagState::Growing && episode.isOngoing()) {
            reportGrowth(timeline, lag, episode, tallies);
        } else if (owner && isPastGrowth) {
            occurrence.detail = fmt::format("{}. Only {} fell behind", episode.pastText(), owner->name);
            reportOwner("LAG_GROWING/memberOver", timeline, *owner, std::move(occurrence), tallies);
        } else if (owner && !owner->host.empty()) {
            occurrence.detail = fmt::format("Only {} are stuck; those on other hosts are not", owner->name);
            reportOwner("CONSUMER_STUCK/host", timeline, *owner, std::move(occurrence), tallies);
        }
    }
}

}  // namespace brokerscope
