#include "core/groups/causes/member_progress.h"

#include "core/base/saturated.h"
#include "core/groups/lag/partial_lag.h"
#include "core/groups/lag/partition_owners.h"
#include "core/groups/timeline/member_names.h"
#include "core/groups/timeline/partition_tenures.h"
#include "core/groups/timeline/shared_host.h"

#include <fmt/format.h>

#include <algorithm>
#include <numeric>

namespace brokerscope {
namespace {

// Rates that differ by less may differ by chance, or by one partition more.
constexpr double kMinRateRatio = 1.5;

void addRate(std::int64_t& sum, std::int64_t perHour) {
    sum = sum < 0 || perHour < 0 ? -1 : saturatedSum(sum, perHour);
}

std::set<std::string> topicsOfEpisode(const LagEpisode& episode) {
    std::set<std::string> topics;
    for (const LagEpisode::Part& part : episode.parts) {
        topics.insert(part.topic);
    }
    return topics;
}

// Of those whose rate is known; -1: none is.
template <typename Members>
std::int64_t medianRate(const TimelineSnapshot& timeline, const std::map<std::string, MemberProgress>& progress,
                        const Members& members, std::int64_t MemberProgress::*rate) {
    std::vector<std::int64_t> rates;
    for (const MemberIndex member : members) {
        const auto one = progress.find(timeline.lanes.members[static_cast<std::size_t>(member)].memberId);
        if (one != progress.end() && one->second.*rate >= 0) {
            rates.push_back(one->second.*rate);
        }
    }
    std::ranges::sort(rates);
    return rates.empty() ? -1 : rates[rates.size() / 2];
}

bool isFarBelow(std::int64_t rate, std::int64_t other) {
    return rate >= 0 && other > 0 && kMinRateRatio * static_cast<double>(rate) <= static_cast<double>(other);
}

// "its 3 peers read"
std::string peersClause(const SharedOwner& owner, std::string_view verb) {
    if (owner.peers.size() == 1) {
        return fmt::format("{} peer {}s", owner.host.empty() ? "its" : "their", verb);
    }
    return fmt::format("{} {} peers {}", owner.host.empty() ? "its" : "their", owner.peers.size(), verb);
}

}  // namespace

std::string perSecondText(std::int64_t perHour) {
    const std::string text = hourlyRateText(perHour);
    return text.substr(0, text.find('/'));
}

std::map<std::string, MemberProgress> memberProgress(const GroupLag& lag, const std::set<std::string>& topics) {
    std::map<std::string, MemberProgress> members;
    for (std::size_t at = 0; lag.status != nullptr && at < lag.status->partitions.size(); ++at) {
        const PartitionLag& row = (*lag.partitions)[at];
        const PartitionVerdict& verdict = lag.status->partitions[at];
        if (verdict.ownerId.empty() || (!topics.empty() && !topics.contains(row.topic))) {
            continue;
        }
        MemberProgress& member = members[verdict.ownerId];
        member.lag = saturatedSum(member.lag, std::max<std::int64_t>(row.lag.value_or(0), 0));
        member.isLagPartial = member.isLagPartial || isLeftOutOfLag(row, &verdict);
        addRate(member.writtenPerHour, verdict.writtenPerHour);
        // A partition that has no lag is read as fast as it is written.
        const bool isCurrent = verdict.readPerHour < 0 && verdict.state == LagState::Ok && !verdict.mayBeOld;
        addRate(member.readPerHour, isCurrent ? verdict.writtenPerHour : verdict.readPerHour);
    }
    return members;
}

std::optional<SharedOwner> sharedOwner(const TimelineSnapshot& timeline, const LagEpisode& episode) {
    const std::int64_t timeMs = std::min(episode.toMs(), timeline.lastMs);
    const PartitionOwners group = partitionOwners(timeline, timeMs);
    // Of a problem that is over, an owner must have had its partition for long enough to be the cause.
    const std::int64_t sinceMs = std::min(std::midpoint(episode.fromMs(), timeMs), timeMs - kMinSilentOwnerMs);
    const PartitionOwners earlier = episode.isOngoing() ? group : partitionOwners(timeline, sinceMs);
    std::map<MemberIndex, std::size_t> counts;
    std::size_t total = 0;
    for (const LagEpisode::Part& part : episode.parts) {
        if (!part.isConfirmed && episode.isOngoing()) {
            continue;
        }
        ++total;
        const auto owner = group.owners.find({part.topic, part.partition});
        const auto before = earlier.owners.find({part.topic, part.partition});
        if (owner != group.owners.end() && before != earlier.owners.end() && owner->second == before->second) {
            ++counts[owner->second];
        }
    }
    SharedOwner shared;
    for (const auto& [member, count] : counts) {
        if (isNearlyAll(count, total)) {
            shared = {.members = {member}, .host = {}, .peers = {}, .name = shortMemberName(timeline.lanes, member)};
            break;
        }
        shared.members.insert(member);
    }
    const std::set<std::string> topics = topicsOfEpisode(episode);
    std::set<MemberIndex> peers;
    for (const auto& [partition, owner] : group.owners) {
        if (topics.contains(partition.first) && !counts.contains(owner)) {
            peers.insert(owner);
        }
    }
    if (shared.name.empty()) {
        const auto host = sharedHost(timeline, shared.members, {.fromMs = timeMs, .toMs = timeMs});
        if (!host) {
            return std::nullopt;
        }
        shared.host = host->host;
        shared.name = fmt::format("the {} members on host {}", host->members, host->host);
    }
    shared.peers.assign(peers.begin(), peers.end());
    return peers.empty() ? std::nullopt : std::optional(shared);
}

std::optional<GrowthCause> growthCause(const TimelineSnapshot& timeline, const GroupLag& lag) {
    const SharedList<LagEpisode>& episodes = episodesOf(lag);
    const auto growth = std::ranges::find_if(
        episodes, [](const LagEpisode& one) { return one.state == LagState::Growing && one.isOngoing(); });
    const auto owner = growth != episodes.end() ? sharedOwner(timeline, *growth) : std::nullopt;
    if (!owner) {
        return std::nullopt;
    }
    const auto progress = memberProgress(lag, topicsOfEpisode(*growth));
    const std::int64_t read = medianRate(timeline, progress, owner->members, &MemberProgress::readPerHour);
    const std::int64_t written = medianRate(timeline, progress, owner->members, &MemberProgress::writtenPerHour);
    const std::int64_t peersRead = medianRate(timeline, progress, owner->peers, &MemberProgress::readPerHour);
    const std::int64_t peersGet = medianRate(timeline, progress, owner->peers, &MemberProgress::writtenPerHour);
    const std::string who = owner->host.empty() ? owner->name : "Each of " + owner->name;
    if (isFarBelow(read, peersRead)) {
        return GrowthCause{.owner = *owner,
                           .isSlow = true,
                           .text = fmt::format("{} reads {} records a second; {} {}", who, perSecondText(read),
                                               peersClause(*owner, "read"), perSecondText(peersRead))};
    }
    if (read >= 0 && isFarBelow(peersGet, written)) {
        return GrowthCause{.owner = *owner,
                           .text = fmt::format("{} gets {} records a second and reads {}; {} {}", who,
                                               perSecondText(written), perSecondText(read), peersClause(*owner, "get"),
                                               perSecondText(peersGet))};
    }
    return std::nullopt;
}

}  // namespace brokerscope
