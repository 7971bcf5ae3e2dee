#include "core/investigation/detectors/broker_outages.h"
#include "core/groups/timeline/commit_rhythm.h"
#include "core/groups/timeline/departures.h"
#include "core/groups/timeline/group_moment.h"

#include <algorithm>

namespace brokerscope {
namespace {

// A dead broker is fenced after broker.session.timeout.ms, which is 9 s.
constexpr std::int64_t kMinFailoverPauseMs = 9'000;
// A clean handover may cost a consumer one or two commits.
constexpr std::int64_t kMinHandoverPauseMs = 15'000;
// How far a group's last commit may be from the start of an outage that stopped it: the fencing, and a poll of ours.
constexpr std::int64_t kMaxStopDistanceMs = 20'000;
constexpr std::int64_t kMaxExaminedMs = 120'000;     // clients have failed over by then
constexpr std::int64_t kMaxRemovalDelayMs = 75'000;  // a session, and a failover

// A rebalance, a departure or a deleted topic stops the commits too.
bool hasOwnReason(const TimelineSnapshot& timeline, const CommitGap& gap) {
    const std::size_t next = firstEndingAfter(timeline.rebalances, gap.fromMs - kMinFailoverPauseMs);
    const auto& marks = timeline.lanes.marks;
    const auto first = std::ranges::lower_bound(marks, gap.fromMs - kMinFailoverPauseMs, {}, &LaneMark::timeMs);
    const auto end = std::ranges::upper_bound(first, marks.end(), gap.toMs, {}, &LaneMark::timeMs);
    return (next < timeline.rebalances.size() && timeline.rebalances[next].span.fromMs <= gap.toMs) ||
           std::ranges::find(first, end, LaneMark::Kind::TopicChanged, &LaneMark::kind) != end;
}

// Where no commits are known, as in logs.
bool haveAllMembersFailed(const TimelineSnapshot& timeline, const LaneSpan& period) {
    std::set<MemberIndex> failed;
    for (const GroupIncident& incident : incidentsIn(timeline, {period.fromMs, period.toMs + kMaxRemovalDelayMs})) {
        if (isFailedDeparture(incident)) {
            failed.insert(incident.member);
        }
    }
    return !failed.empty() && std::ranges::all_of(membersAt(timeline, period.fromMs), [&failed](const MemberAt& one) {
        return failed.contains(one.member);
    });
}

LaneSpan examinedPeriod(const BrokerOutage& outage) {
    return {.fromMs = outage.fromMs, .toMs = std::min(outage.reach.untilMs, outage.fromMs + kMaxExaminedMs)};
}

bool hasStopped(const TimelineSnapshot& timeline, const BrokerOutage& outage) {
    const LaneSpan period = examinedPeriod(outage);
    const bool isReached = outage.reach.groups.contains(timeline.group);
    const bool isCutOff = isReached && !outage.mayBeOrderly;
    const auto gap = longestCommitGap(timeline, period, isCutOff ? kMinFailoverPauseMs : kMinHandoverPauseMs);
    if (!gap) {
        return isCutOff || (outage.reach.mayAffectAll && haveAllMembersFailed(timeline, period));
    }
    if (!gap->isUnusual || gap->fromMs < outage.fromMs - kMaxStopDistanceMs) {
        return false;
    }
    return isReached || (gap->fromMs <= outage.fromMs + kMaxStopDistanceMs && !hasOwnReason(timeline, *gap));
}

// A broker that wakes from a pause still takes itself for the coordinator, and expires the sessions of its groups.
void addExpiriesOnWaking(BrokerOutage& outage, const std::map<std::string, SharedTimeline>& timelines,
                         std::set<std::string>& stoppedGroups) {
    constexpr std::int64_t kMaxWakingMs = 5'000;  // between those lines and the unfencing
    const std::int64_t backMs = outage.occurrence.values.untilMs;
    if (!outage.reach.mayAffectAll || backMs <= outage.reach.untilMs) {
        return;
    }
    const auto isLoggedExpiry = [](const GroupIncident& one) { return one.isLogged && isFailedDeparture(one); };
    for (const auto& [group, timeline] : timelines) {
        if (std::ranges::any_of(
                incidentsIn(*timeline, {.fromMs = backMs - kMaxWakingMs, .toMs = backMs + kMaxWakingMs}),
                isLoggedExpiry)) {
            stoppedGroups.insert(group);
            outage.reach.untilMs = backMs;
        }
    }
}

void findStoppedGroups(BrokerOutage& outage, const std::map<std::string, SharedTimeline>& timelines) {
    OutageReach& reach = outage.reach;
    std::set<std::string>& groups = reach.stoppedGroups.emplace(outage.offlineGroups);
    for (const auto& [group, timeline] : timelines) {
        if (!hasStopped(*timeline, outage)) {
            continue;
        }
        groups.insert(group);
        // A client may need a while to find the new coordinator.
        const auto gap = longestCommitGap(*timeline, examinedPeriod(outage), kMinFailoverPauseMs);
        if (gap && gap->toMs > reach.untilMs) {
            reach.resumedMs[group] = std::min(gap->toMs, reach.untilMs + kMaxRemovalDelayMs);
        }
    }
    addExpiriesOnWaking(outage, timelines, groups);
}

bool mayBeOneOutage(const BrokerOutage& one, const BrokerOutage& other) {
    const bool areTwoBrokers = one.broker && other.broker
                                   ? one.broker != other.broker
                                   : !one.address.empty() && !other.address.empty() && one.address != other.address;
    const auto endOf = [](const BrokerOutage& outage) {
        return std::max(outage.reach.untilMs, outage.occurrence.values.untilMs);
    };
    // A shutdown or a shrunk ISR must not hide the fault of what may be another broker.
    const bool isItsEffect = one.code == kOutageCode && other.code.starts_with(kDisruptionCode);
    const bool mayMerge = one.code == other.code || one.broker == other.broker || isItsEffect;
    return mayMerge && !areTwoBrokers && one.fromMs <= endOf(other) && other.fromMs <= endOf(one);
}

}  // namespace

void BrokerOutages::add(BrokerOutage outage) {
    const auto same =
        std::ranges::find_if(m_outages, [&outage](const BrokerOutage& one) { return mayBeOneOutage(one, outage); });
    if (same != m_outages.end()) {
        OutageReach& reach = same->reach;
        if (!same->broker) {
            same->broker = outage.broker;
        }
        if (reach.isBrief || (outage.code == kShutdownCode && same->code == kOutageCode &&
                              outage.fromMs <= same->fromMs + kEpisodePartMs)) {
            same->code = outage.code;
            same->occurrence = outage.occurrence;
            reach.isBrief = outage.reach.isBrief;
        }
        same->fromMs = std::min(same->fromMs, outage.fromMs);
        reach.mayAffectAll = reach.mayAffectAll || outage.reach.mayAffectAll;
        reach.untilMs = std::max(reach.untilMs, outage.reach.untilMs);
        reach.groups.merge(outage.reach.groups);
        reach.clientIds.merge(outage.reach.clientIds);
        same->mayBeOrderly = same->mayBeOrderly && outage.mayBeOrderly;
        same->offlineGroups.merge(outage.offlineGroups);
    } else if (m_outages.size() < kMaxOutages) {
        m_outages.push_back(std::move(outage));
    }
}

void BrokerOutages::report(FindingTallies& tallies, const std::map<std::string, SharedTimeline>& timelines) const {
    for (BrokerOutage outage : m_outages) {
        OccurrenceValues& values = outage.occurrence.values;
        values.onsetMs = outage.fromMs;
        values.untilMs = std::max(values.untilMs, outage.reach.untilMs);
        outage.reach.isBrief =
            outage.reach.isBrief || !tallies.period().overlaps(outage.occurrence.timeMs, values.untilMs);
        if (outage.code == kOutageCode || outage.code == kShutdownCode || outage.code == kMovedCode) {
            findStoppedGroups(outage, timelines);
        }
        if (outage.code == kOutageCode && outage.mayBeOrderly && values.isOngoing == false &&
            outage.reach.stoppedGroups == std::set<std::string>()) {
            outage.code = "BROKER_UNRESPONSIVE/harmless";
        }
        values.reach = std::make_shared<const OutageReach>(std::move(outage.reach));
        outage.occurrence.cause = outage.broker ? std::string() : outage.address;
        tallies.hit(outage.code, {.broker = outage.broker}, outage.occurrence);
    }
}

}  // namespace brokerscope
