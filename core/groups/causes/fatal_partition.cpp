#include "core/groups/causes/fatal_partition.h"

#include "core/base/strings/rounded_duration.h"
#include "core/groups/lag/progress_verdicts.h"
#include "core/groups/timeline/partition_tenures.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

namespace brokerscope {
namespace {

// That the departed members share some partition, if they depart for another reason.
constexpr double kMaxChance = 0.01;

// The partitions that nearly all of those members owned at their end.
std::vector<FatalPartition> sharedPartitions(const TimelineSnapshot& timeline, const Departures& departures,
                                             const LaneSpan& period) {
    const PartitionTenures tenures(timeline, departures);
    std::vector<FatalPartition> shared;
    for (const PartitionLane& lane : timeline.lanes.partitions) {
        const std::vector<Tenure> ofLane = tenures.of(lane, period);
        const auto owners = static_cast<std::size_t>(
            std::ranges::count_if(ofLane, [](const Tenure& tenure) { return tenure.departure != nullptr; }));
        if (isNearlyAll(owners, departures.size())) {
            const auto soon = static_cast<std::size_t>(std::ranges::count_if(ofLane, &Tenure::endsSoon));
            shared.push_back({.topic = lane.topic,
                              .partition = lane.partition,
                              .owners = owners,
                              .departures = departures.size(),
                              .areSoon = isNearlyAll(soon, owners)});
        }
    }
    return shared;
}

// One client that keeps crashing gets the same partitions each time. A partition also takes its peers.
bool hitsPeers(const TimelineSnapshot& timeline, const Departures& departures) {
    const auto arePeers = [&timeline](const GroupIncident* one, const GroupIncident* next) {
        const auto& members = timeline.lanes.members;
        return next->joinedMs < processEnd(*one) && clientIdentity(members[static_cast<std::size_t>(one->member)]) !=
                                                        clientIdentity(members[static_cast<std::size_t>(next->member)]);
    };
    return std::ranges::adjacent_find(departures, arePeers) != departures.end();
}

// Members that own most partitions share some of them anyway.
bool isBeyondChance(const TimelineSnapshot& timeline, const Departures& departures, const FatalPartition& shared) {
    const auto partitions = static_cast<double>(timeline.lanes.partitions.size());
    const auto exceptions = static_cast<double>(shared.departures - shared.owners);
    double logChance = std::log(partitions) + (exceptions * std::log(static_cast<double>(departures.size())));
    for (const GroupIncident* departure : departures) {
        logChance += departure->partitions > 0 ? std::log(static_cast<double>(departure->partitions) / partitions) : 0;
    }
    return logChance <= std::log(kMaxChance);
}

// Those of `shared` that were stalled meanwhile.
std::vector<FatalPartition> stalledPartitions(const std::vector<FatalPartition>& shared, const GroupLag& lag,
                                              const LaneSpan& period) {
    std::map<std::pair<std::string_view, std::int32_t>, const LagEpisode::Part*> stalls;
    for (const LagEpisode::Part* stall : stallsThroughout(lag, period.fromMs, period.toMs)) {
        stalls.try_emplace({stall->topic, stall->partition}, stall);
    }
    std::vector<FatalPartition> stalled;
    for (const FatalPartition& one : shared) {
        if (const auto stall = stalls.find({one.topic, one.partition}); stall != stalls.end()) {
            stalled.push_back(one);
            stalled.back().stall = *stall->second;
            stalled.back().odd = lag.oddRecordAt({one.topic, one.partition, stall->second->committed});
        }
    }
    return stalled;
}

}  // namespace

std::string FatalPartition::name() const {
    return fmt::format("{}-{}", topic, partition);
}

std::int64_t FatalPartition::recordOffset() const {
    if (odd.offset >= 0) {
        return odd.offset;
    }
    return stall ? stall->unreadOffset : -1;
}

std::string FatalPartition::deathsText() const {
    return fmt::format("{}{} members died {} {}", owners, owners < departures ? fmt::format(" of {}", departures) : "",
                       areSoon ? "within seconds of getting" : "while they owned", name());
}

std::string FatalPartition::stallText() const {
    if (!stall) {
        return {};
    }
    const std::string stuck =
        fmt::format("The partition {} stuck at offset {} for {}{}", stall->isConfirmed ? "has been" : "was",
                    stall->unreadOffset, stall->isLowerBound ? "at least " : "", roundedDuration(stall->lengthMs()));
    return odd.offset >= 0 ? fmt::format("Offset {} {}. {}", odd.offset, odd.oddity, stuck) : stuck;
}

std::vector<const LagEpisode::Part*> stallsThroughout(const GroupLag& lag, std::int64_t fromMs, std::int64_t toMs) {
    const auto overlapMs = [=](const LagEpisode::Part* part) {
        return std::min(part->toMs, toMs) - std::max(part->fromMs, fromMs);
    };
    std::vector<const LagEpisode::Part*> stalls;
    for (const LagEpisode& episode : episodesOf(lag)) {
        for (const LagEpisode::Part& part : episode.parts) {
            if (episode.state == LagState::Stuck && overlapMs(&part) >= kMinBehindMs) {
                stalls.push_back(&part);
            }
        }
    }
    std::ranges::stable_sort(stalls, std::greater(), overlapMs);
    const std::int64_t longestMs = stalls.empty() ? 0 : overlapMs(stalls.front());
    std::erase_if(stalls, [&](const LagEpisode::Part* part) { return 2 * overlapMs(part) < longestMs; });
    return stalls;
}

std::optional<FatalPartition> fatalPartition(const TimelineSnapshot& timeline, std::size_t position,
                                             const GroupLag& lag) {
    const RebalanceRun& run = rebalanceRuns(timeline)->list[position];
    if (!run.isLoop) {
        return std::nullopt;
    }
    const LaneSpan period{.fromMs = run.fromMs, .toMs = run.toMs};
    const Departures departures = runDepartures(timeline, position);
    const std::vector<FatalPartition> shared = sharedPartitions(timeline, departures, period);
    const std::vector<FatalPartition> stalled = stalledPartitions(shared, lag, period);
    const auto hasOddRecord = [](const FatalPartition& one) { return one.odd.offset >= 0; };
    if (std::ranges::count_if(stalled, hasOddRecord) == 1) {
        return *std::ranges::find_if(stalled, hasOddRecord);
    }
    const bool spreads = hitsPeers(timeline, departures);
    // A client that crashes for a reason of its own stalls all its partitions.
    if (stalled.size() == 1 && (spreads || shared.size() > 1)) {
        return stalled.front();
    }
    if (shared.size() == 1 && spreads && isBeyondChance(timeline, departures, shared.front())) {
        return shared.front();
    }
    return std::nullopt;
}

}  // namespace brokerscope
