#include "core/investigation/detectors/coordinator_activity.h"
#include "core/groups/timeline/member_lifetimes.h"
#include <utility>

#include "core/base/strings/rounded_duration.h"
#include "core/groups/events/undated_time.h"
#include "core/groups/timeline_set.h"
#include "core/investigation/detectors/simultaneous_failures.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

// A dead broker is fenced after broker.session.timeout.ms (9 s); a clean handover takes far less.
constexpr std::int64_t kMinPauseMs = 9'000;
constexpr std::int64_t kMaxPauseMs = 900'000;  // compaction leaves longer ones
constexpr std::int64_t kUsualPauseMemoryMs = 300'000;
constexpr std::uint64_t kMinSteadyWrites = 5;
// Before Kafka 3.6, the partitions that only lose a follower get a new leader epoch too.
constexpr std::ptrdiff_t kMaxHandoversPerWitness = 3;
constexpr std::size_t kMaxPauses = 50;                            // per partition
constexpr std::int64_t kMaxRecordTimeMs = std::int64_t{1} << 52;  // differences of foreign times must not overflow

// The members of a killed process expire up to a heartbeat interval apart.
constexpr std::int64_t kMaxExpirySpreadMs = 500;
constexpr std::int64_t kMaxThawMs = 2'000;  // from a coordinator's first record to the expiry
constexpr std::int64_t kMaxRejoinMs = 12'000;
constexpr std::int64_t kMaxHeartbeatMs = 5'000;
constexpr std::int64_t kMaxTimerDelayMs = 1'000;
constexpr std::size_t kMinExpiredGroups = 3;
constexpr std::int64_t kAssumedStallMs = 120'000;  // logs do not show when it began

std::optional<std::int32_t> onlyBroker(const std::set<std::optional<std::int32_t>>& candidates) {
    return candidates.size() == 1 ? *candidates.begin() : std::nullopt;
}

bool hasJoinSoonAfter(const MemberLane& lane, std::int64_t timeMs) {
    const std::size_t at = firstEndingAfter(lane.intervals, timeMs);
    return at < lane.intervals.size() && lane.intervals[at].span.fromMs >= timeMs &&
           lane.intervals[at].span.fromMs <= timeMs + kMaxRejoinMs;
}

bool hasMovedBefore(const TimelineSnapshot& timeline, std::int64_t timeMs) {
    return std::ranges::any_of(timeline.lanes.marks, [timeMs](const LaneMark& mark) {
        return mark.kind == LaneMark::Kind::CoordinatorMoved && mark.timeMs >= timeMs - kAssumedStallMs;
    });
}

}  // namespace

void CoordinatorActivity::observe(std::span<const GroupEvent> events) {
    for (const GroupEvent& event : events) {
        observeGroup(event);
        const auto* coordinator = std::get_if<CoordinatorSeen>(&event.said);
        if (coordinator != nullptr && event.evidence.source == EventSource::BrokerLog) {
            boundedEntry(m_groups, event.group, TimelineSet::kMost).loggedCoordinator = coordinator->brokerId;
        } else if (endsLostRecords(event)) {
            boundedEntry(m_partitions, event.evidence.record.partition).writes = 0;  // the gap is no pause
        } else if (event.leaderEpoch >= 0 && event.timeMs > 0 && event.timeMs < kMaxRecordTimeMs &&
                   !isUndated(event.timeMs)) {
            observeRecord(event);
        }
    }
}

void CoordinatorActivity::observeGroup(const GroupEvent& event) {
    std::int64_t sessionMs = -1;
    if (const auto* member = std::get_if<MemberStatus>(&event.said)) {
        sessionMs = member->sessionTimeoutMs;
    } else if (const auto* sessions = std::get_if<GroupSessions>(&event.said)) {
        sessionMs = sessions->of(event.type).timeoutMs;
    }
    if (sessionMs > 0) {
        Group& group = boundedEntry(m_groups, event.group, TimelineSet::kMost);
        group.sessionMs = std::max(group.sessionMs, sessionMs);
    }
    const bool isResponse =
        event.evidence.source == EventSource::Describe &&
        (std::holds_alternative<Unchanged>(event.said) || std::holds_alternative<GroupStatus>(event.said));
    const auto group = isResponse ? m_groups.find(event.group) : m_groups.end();
    if (group == m_groups.end() || event.timeMs <= 0 || event.timeMs >= kMaxRecordTimeMs) {
        return;
    }
    if (const auto partition = m_partitions.find(group->second.partition); partition != m_partitions.end()) {
        Partition& one = partition->second;
        one.unansweredMs = std::max(one.unansweredMs, event.timeMs - one.answeredMs);
        one.answeredMs = std::max(one.answeredMs, event.timeMs);
    }
}

void CoordinatorActivity::addLogged(std::string_view code, std::int32_t broker, Occurrence line) {
    if (m_logged.size() == BrokerOutages::kMaxOutages) {
        return;
    }
    const bool isShutdown = code == kShutdownCode;
    // Where the start is known, the line has its time.
    const bool isDated = isShutdown || line.values.onsetMs >= 0;
    const std::int64_t untilMs = line.values.onsetMs >= 0 ? std::max(line.timeMs, line.values.untilMs) : line.timeMs;
    m_logged.push_back({.code = isShutdown ? kShutdownCode : kOutageCode,
                        .broker = broker,
                        .fromMs = line.timeMs - (isDated ? 0 : kMinPauseMs),
                        .reach = {.untilMs = untilMs, .mayAffectAll = true},
                        .occurrence = std::move(line)});
}

void CoordinatorActivity::observeRecord(const GroupEvent& event) {
    boundedEntry(m_groups, event.group, TimelineSet::kMost).partition = event.evidence.record.partition;
    Partition& partition = boundedEntry(m_partitions, event.evidence.record.partition);
    const std::int64_t pauseMs = event.timeMs - partition.lastMs;
    if (pauseMs <= 0) {
        return;
    }
    const bool wasSteady = partition.writes >= kMinSteadyWrites && partition.isLastCommit;
    const bool isUnusual =
        wasSteady && pauseMs >= std::max(kMinPauseMs, partition.usualPauseMs * 3 / 2) && pauseMs <= kMaxPauseMs;
    const bool hasNewLeader = partition.writes > 0 && event.leaderEpoch > partition.leaderEpoch;
    std::deque<Pause>& pauses = partition.pauses;
    const bool isCommit = std::holds_alternative<OffsetsCommitted>(event.said);
    // A broker that thaws writes the waiting commits before it is fenced, and their senders go on at its successor.
    const bool followsThaw = !pauses.empty() && pauses.back().isUnusual && pauses.back().endsWithCommit &&
                             partition.lastMs - pauses.back().toMs <= kMaxThawMs && pauseMs <= kAssumedStallMs;
    if (hasNewLeader && followsThaw) {
        pauses.back().hasNewLeader = true;
    } else if (isUnusual || hasNewLeader) {
        const std::int64_t unansweredMs = std::max(partition.unansweredMs, event.timeMs - partition.answeredMs);
        pauses.push_back({partition.lastMs, event.timeMs, partition.last, event.evidence, isUnusual, hasNewLeader,
                          isCommit, partition.usualPauseMs, std::min(unansweredMs, pauseMs), partition.hasMoved});
    }
    if (pauses.size() > kMaxPauses) {
        pauses.pop_front();
    }
    const bool isUsual = partition.isLastCommit && event.leaderEpoch == partition.leaderEpoch && isCommit;
    if (isUsual &&
        (pauseMs >= partition.usualPauseMs || event.timeMs - partition.usualPauseEndMs > kUsualPauseMemoryMs)) {
        partition.usualPauseMs = pauseMs;
        partition.usualPauseEndMs = event.timeMs;
    }
    ++partition.writes;
    partition.lastMs = event.timeMs;
    partition.answeredMs = event.timeMs;
    partition.unansweredMs = 0;
    // It may also have moved in a gap of the records.
    partition.hasMoved =
        partition.hasMoved || (partition.leaderEpoch >= 0 && event.leaderEpoch > partition.leaderEpoch);
    partition.leaderEpoch = event.leaderEpoch;
    partition.last = event.evidence;
    partition.isLastCommit = isCommit;
}

std::set<std::string> CoordinatorActivity::groupsWithNewLeader(std::int64_t fromMs, std::int64_t toMs) const {
    // One without a record since the thaw does not show its new leader yet.
    const auto overlaps = [fromMs, toMs](const Pause& pause) {
        const bool endsAtThaw = std::abs(pause.toMs - toMs) <= kMaxThawMs;
        return (pause.hasNewLeader || endsAtThaw) && pause.fromMs <= toMs + kMaxThawMs && pause.toMs > fromMs;
    };
    std::set<std::string> groups;
    for (const auto& [name, group] : m_groups) {
        const auto partition = m_partitions.find(group.partition);
        if (partition != m_partitions.end() && std::ranges::any_of(partition->second.pauses, overlaps)) {
            groups.insert(name);
        }
    }
    return groups;
}

std::ptrdiff_t CoordinatorActivity::cleanHandovers(std::int64_t fromMs, std::int64_t toMs) const {
    const auto isClean = [fromMs, toMs](const Pause& pause) {
        return pause.hasNewLeader && pause.toMs - pause.fromMs < kMinPauseMs && pause.toMs > fromMs &&
               pause.fromMs < toMs;
    };
    return std::ranges::count_if(
        m_partitions, [&isClean](const auto& entry) { return std::ranges::any_of(entry.second.pauses, isClean); });
}

std::vector<BrokerOutage> CoordinatorActivity::failovers() const {
    std::vector<BrokerOutage> outages;
    std::vector<const Pause*> pauses;
    for (const auto& [index, partition] : m_partitions) {
        for (const Pause& pause : partition.pauses) {
            if (pause.hasNewLeader && pause.isUnusual) {
                pauses.push_back(&pause);
            }
        }
    }
    std::ranges::stable_sort(pauses, {}, &Pause::toMs);
    for (auto next = pauses.begin(); next != pauses.end();) {
        const Pause& first = **next;
        const auto end =
            std::find_if(next, pauses.end(), [&first](const Pause* one) { return one->fromMs >= first.toMs; });
        BrokerOutage outage{.fromMs = (*std::ranges::max_element(next, end, {}, &Pause::fromMs))->fromMs,
                            .reach = {first.toMs}};
        // Preferred leaders are elected only for partitions that have moved before.
        const bool isOfBroker =
            std::none_of(next, end, [](const Pause* one) { return one->unansweredMs < kMinPauseMs; }) &&
            !std::all_of(next, end, [](const Pause* one) { return one->mayBeMoveBack; });
        // Groups that had fallen silent earlier are no witnesses.
        const auto witnesses = std::count_if(std::exchange(next, end), end, [&outage](const Pause* one) {
            return outage.fromMs - one->fromMs <= kMinPauseMs;
        });
        const std::int64_t silentMs = outage.reach.untilMs - outage.fromMs;
        // One group may pause for reasons of its own while leaders are elected.
        const std::ptrdiff_t handovers = cleanHandovers(outage.fromMs, outage.reach.untilMs);
        const bool isDoubtful = witnesses == 1 ? silentMs > kAssumedStallMs || handovers > 0
                                               : witnesses * kMaxHandoversPerWitness <= handovers;
        if (silentMs < kMinPauseMs || isDoubtful) {
            continue;
        }
        outage.reach.groups = groupsWithNewLeader(outage.fromMs, outage.reach.untilMs);
        outage.code = isOfBroker ? kOutageCode : kMovedCode;
        const std::string pause = roundedDuration(silentMs);
        std::string detail = isOfBroker
                                 ? fmt::format("A coordinator wrote nothing for {}, and then lost its groups", pause)
                                 : "Coordinators moved, and commits paused for " + pause;
        outage.occurrence = {.timeMs = outage.fromMs,
                             .evidence = {},
                             .detail = std::move(detail),
                             .isInferred = isOfBroker,
                             .events = {first.before, first.after},
                             .values = {.isOngoing = false}};
        outages.push_back(std::move(outage));
    }
    return outages;
}

std::optional<CoordinatorActivity::Expiry> CoordinatorActivity::expiryOf(const TimelineSnapshot& timeline,
                                                                         const GroupIncident& incident) const {
    const bool isOtherCause = incident.certainty == Certainty::Observed && incident.reason != GroupReason::Unknown &&
                              incident.reason != GroupReason::SessionTimeout;
    if (incident.kind != GroupIncident::Kind::Departure || isOtherCause || isUndated(incident.timeMs) ||
        incident.timeMs <= 0 || incident.timeMs >= kMaxRecordTimeMs) {
        return std::nullopt;
    }
    if (incident.reason == GroupReason::SessionTimeout &&
        std::ranges::count(incident.evidence, EventSource::BrokerLog, &EventEvidence::source) > 0) {
        return Expiry{&timeline, &incident, nullptr};
    }
    const auto group = m_groups.find(timeline.group);
    const auto partition = m_partitions.find(group != m_groups.end() ? group->second.partition : -1);
    if (partition != m_partitions.end()) {
        for (const Pause& pause : partition->second.pauses) {
            if (pause.isUnusual && std::abs(incident.timeMs - pause.toMs) <= kMaxThawMs) {
                return Expiry{&timeline, &incident, &pause};
            }
        }
    }
    return std::nullopt;
}

// A coordinator that removes a member one session after its last sign of life is working.
CoordinatorActivity::Removal CoordinatorActivity::removalOf(const Expiry& expiry) const {
    const auto& [timeline, departure, pause] = expiry;
    if (pause == nullptr) {
        const auto showsLife = [departure = departure](const GroupIncident& one) {
            return one.kind == GroupIncident::Kind::RemovedMemberAlive && one.member == departure->member;
        };
        const bool wasWaiting =
            std::ranges::any_of(timeline->incidents, showsLife) ||
            std::ranges::count(departure->evidence, EventSource::ClientLog, &EventEvidence::source) > 0;
        return wasWaiting ? Removal::OfStalledCoordinator : Removal::Undecided;
    }
    const std::int64_t sessionMs = m_groups.at(timeline->group).sessionMs;
    if (pause->toMs - pause->fromMs + pause->usualMs + kMaxHeartbeatMs < sessionMs) {
        return Removal::Left;
    }
    const bool isLate = sessionMs > 0 && pause->unansweredMs > sessionMs + pause->usualMs + kMaxTimerDelayMs;
    return isLate ? Removal::OfStalledCoordinator : Removal::Undecided;
}

std::optional<BrokerOutage> CoordinatorActivity::massExpiry(std::span<const Expiry> expiries) const {
    const Expiry& first = expiries.front();
    BrokerOutage outage{.reach = {first.departure->timeMs}};
    std::set<std::optional<std::int32_t>> brokers;
    std::vector<const MemberLane*> members;
    std::map<Removal, std::size_t> removals;
    std::size_t returnedGroups = 0;
    bool isExpiry = false;  // records alone look the same if one application on quiet topics restarts
    for (const Expiry& expiry : expiries) {
        const auto& [timeline, departure, pause] = expiry;
        const MemberLane& lane =
            *members.emplace_back(&timeline->lanes.members[static_cast<std::size_t>(departure->member)]);
        isExpiry = isExpiry || pause == nullptr || applicationOf(lane) != applicationOf(*members.front()) ||
                   hasJoinSoonAfter(lane, departure->timeMs);
        ++removals[removalOf(expiry)];
        outage.fromMs =
            std::max(outage.fromMs, pause != nullptr ? pause->fromMs : outage.reach.untilMs - kAssumedStallMs);
        if (!outage.reach.groups.insert(timeline->group).second) {
            continue;
        }
        const auto returns = [&outage](const MemberLane& one) { return hasJoinSoonAfter(one, outage.reach.untilMs); };
        returnedGroups += std::ranges::any_of(timeline->lanes.members, returns) ? 1 : 0;
        // A coordinator that has just taken over removes the members that its predecessor kept waiting.
        if (const auto group = m_groups.find(timeline->group);
            group != m_groups.end() && !hasMovedBefore(*timeline, outage.reach.untilMs)) {
            brokers.insert(pause != nullptr ? std::nullopt : group->second.loggedCoordinator);
        }
    }
    if (!isExpiry || returnedGroups < kMinExpiredGroups || 2 * returnedGroups < outage.reach.groups.size() ||
        2 * removals[Removal::Left] > expiries.size()) {
        return std::nullopt;
    }
    const std::int64_t silentMs = first.pause != nullptr ? outage.reach.untilMs - outage.fromMs : 0;
    const std::string removed = fmt::format("removed {} members of {} groups within {}, and the groups formed again",
                                            expiries.size(), outage.reach.groups.size(),
                                            roundedDuration(expiries.back().departure->timeMs - outage.reach.untilMs));
    outage.occurrence = {.timeMs = outage.reach.untilMs,
                         .evidence = {},
                         .events = first.departure->evidence,
                         .lastedMs = silentMs,
                         .values = {.isOngoing = false}};
    if (removals[Removal::OfStalledCoordinator] < kMinExpiredGroups) {
        outage.code = kDisruptionCode;
        outage.occurrence.detail = "The cluster " + removed + sharedOriginText(members);
        return outage;
    }
    outage.broker = onlyBroker(brokers);
    outage.occurrence.isInferred = true;
    outage.occurrence.detail =
        fmt::format("A coordinator {}: it then {}",
                    silentMs > 0 ? "wrote nothing for " + roundedDuration(silentMs) : "stalled", removed);
    return outage;
}

void CoordinatorActivity::addOutages(const std::map<std::string, SharedTimeline>& timelines,
                                     BrokerOutages& outages) const {
    for (const BrokerOutage& logged : m_logged) {
        outages.add(logged);
    }
    std::vector<BrokerOutage> found = failovers();
    std::vector<Expiry> expiries;
    for (const auto& [group, timeline] : timelines) {
        for (const GroupIncident& incident : timeline->incidents) {
            if (const auto expiry = expiryOf(*timeline, incident)) {
                expiries.push_back(*expiry);
            }
        }
    }
    const auto timeOf = [](const Expiry& expiry) { return expiry.departure->timeMs; };
    std::ranges::stable_sort(expiries, {}, timeOf);
    for (auto first = expiries.begin(); first != expiries.end();) {
        const auto end =
            std::ranges::upper_bound(first, expiries.end(), timeOf(*first) + kMaxExpirySpreadMs, {}, timeOf);
        std::set<const TimelineSnapshot*> groups;
        std::ranges::transform(first, end, std::inserter(groups, groups.end()), &Expiry::timeline);
        if (auto outage = groups.size() >= kMinExpiredGroups ? massExpiry({first, end}) : std::nullopt) {
            found.push_back(std::move(*outage));
        }
        first = end;
    }
    std::ranges::stable_partition(found, [](const BrokerOutage& one) { return one.code == kOutageCode; });
    for (BrokerOutage& outage : found) {
        outages.add(std::move(outage));
    }
}

}  // namespace brokerscope
