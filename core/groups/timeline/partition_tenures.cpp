#include "core/groups/timeline/partition_tenures.h"

#include "core/groups/timeline/departures.h"

#include <algorithm>
#include <set>
#include <span>

namespace brokerscope {
namespace {

// The first owner had been running for long, and three more show the pattern.
constexpr std::size_t kMinLoopOwners = 4;

// Polls do not show whether a member left or had been dead for a session.
std::int64_t earliestProcessEnd(const GroupIncident& departure) {
    return departure.reason == GroupReason::Unknown ? departure.timeMs - kDefaultSessionMs : processEnd(departure);
}

// A rollout may follow the order of the assignor too, but it stops only old members. A job that runs alone owns every
// partition, and ends before the next one starts.
bool isPartitionLoop(const Departures& owners, const Departures& all) {
    if (owners.size() < kMinLoopOwners) {
        return false;
    }
    const auto first = std::ranges::lower_bound(all, owners.front()->timeMs, {}, &GroupIncident::timeMs);
    const auto end = std::ranges::upper_bound(all, owners.back()->timeMs, {}, &GroupIncident::timeMs);
    const bool hitsNewcomer = std::ranges::any_of(owners, [&owners](const GroupIncident* owner) {
        return owner != owners.front() && owner->joinedMs >= processEnd(*owners.front());
    });
    const auto overlap = [](const GroupIncident* owner, const GroupIncident* next) {
        return next->joinedMs < owner->timeMs;
    };
    return hitsNewcomer && isNearlyAll(owners.size(), static_cast<std::size_t>(end - first)) &&
           std::ranges::adjacent_find(owners, overlap) != owners.end();
}

// The runs of owners that departed, of which all but the first did so soon, and between which no owner lasted.
std::vector<Departures> departedOwners(const std::vector<Tenure>& tenures) {
    std::vector<Departures> runs(1);
    for (const Tenure& tenure : tenures) {
        const bool hasLasted =
            tenure.departure != nullptr ? !tenure.endsSoon() : tenure.toMs - tenure.fromMs > kMaxFatalTenureMs;
        if (!runs.back().empty() && (hasLasted || tenure.fromMs - runs.back().back()->timeMs > kMaxRestartDelayMs)) {
            runs.emplace_back();
        }
        if (tenure.departure != nullptr) {
            runs.back().push_back(tenure.departure);
        }
    }
    return runs;
}

}  // namespace

bool Tenure::endsSoon() const {
    return departure != nullptr && earliestProcessEnd(*departure) - fromMs <= kMaxFatalTenureMs;
}

PartitionTenures::PartitionTenures(const TimelineSnapshot& timeline, const Departures& departures)
    : m_timeline(timeline) {
    for (const GroupIncident* departure : departures) {
        m_byMember[departure->member].push_back(departure);
    }
}

const GroupIncident* PartitionTenures::departureIn(MemberIndex member, const Tenure& tenure) const {
    const auto ofMember = m_byMember.find(member);
    if (ofMember == m_byMember.end()) {
        return nullptr;
    }
    const auto next = std::ranges::lower_bound(ofMember->second, tenure.fromMs, {}, &GroupIncident::timeMs);
    return next != ofMember->second.end() && (*next)->timeMs <= tenure.toMs ? *next : nullptr;
}

// An eager rebalance takes the partitions before it shows who has gone, so a tenure lasts until the next one.
std::vector<Tenure> PartitionTenures::of(const PartitionLane& lane, const LaneSpan& period) const {
    std::vector<Tenure> tenures;
    if (lane.isTask || lane.role != TaskRole::Active || lane.topic.empty() || m_timeline.type == GroupType::Share ||
        m_timeline.protocolType == "connect") {
        return tenures;
    }
    MemberIndex owner = MemberIndex::None;
    const std::size_t first = firstEndingAfter(lane.intervals, period.fromMs - kDefaultSessionMs);
    for (const OwnershipInterval& held : std::span(lane.intervals).subspan(first)) {
        if (held.owner == MemberIndex::None || held.owner == owner) {
            continue;
        }
        if (!tenures.empty()) {
            tenures.back().toMs = held.span.fromMs;
            tenures.back().departure = departureIn(owner, tenures.back());
        }
        if (held.span.fromMs > period.toMs) {
            break;
        }
        owner = held.owner;
        tenures.push_back({.fromMs = held.span.fromMs});
        tenures.back().departure = departureIn(owner, tenures.back());
    }
    return tenures;
}

Departures departuresIn(const TimelineSnapshot& timeline, const LaneSpan& period) {
    Departures departures;
    for (const GroupIncident& incident : incidentsIn(timeline, period)) {
        if (incident.kind == GroupIncident::Kind::Departure) {
            departures.push_back(&incident);
        }
    }
    return departures;
}

std::vector<LaneSpan> partitionLoops(const TimelineSnapshot& timeline) {
    Departures departures = departuresIn(timeline, {});
    std::erase_if(departures, [](const GroupIncident* one) { return one->reason == GroupReason::PollTimeout; });
    if (departures.size() < kMinLoopOwners) {
        return {};
    }
    const PartitionTenures tenures(timeline, departures);
    std::set<std::pair<std::int64_t, std::int64_t>> periods;
    for (const PartitionLane& lane : timeline.lanes.partitions) {
        for (const Departures& owners : departedOwners(tenures.of(lane, {}))) {
            if (isPartitionLoop(owners, departures)) {
                periods.emplace(earliestProcessEnd(*owners.front()), owners.back()->timeMs);
            }
        }
    }
    std::vector<LaneSpan> loops;
    loops.reserve(periods.size());
    for (const auto& [fromMs, toMs] : periods) {
        loops.push_back({.fromMs = fromMs, .toMs = toMs});
    }
    return loops;
}

}  // namespace brokerscope
