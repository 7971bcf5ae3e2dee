#include "core/groups/lag/waiting_records.h"

#include "core/groups/lag/partition_owners.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

// A live consumer commits a record within this time, and one that closes commits at once.
constexpr std::int64_t kMinUncommittedWaitMs = 8'000;
constexpr std::int64_t kMaxSessionWaitMs = 55'000;  // the default session, and two commit intervals
constexpr std::size_t kMaxDepartureProbes = 20;
constexpr std::string_view kWaitedReason = "records waited for it, and it did not commit them";

bool isDoubtful(const GroupIncident& incident) {
    return incident.kind == GroupIncident::Kind::Departure && incident.reason == GroupReason::Unknown &&
           incident.certainty == Certainty::Observed && incident.partitions > 0 && !incident.isLogged;
}

// Whole seconds, so that the members of one process share a lookup.
std::int64_t probeTimeOf(const GroupIncident& departure, std::int64_t beforeMs) {
    constexpr std::int64_t kSecondMs = 1'000;
    return (departure.timeMs - beforeMs) / kSecondMs * kSecondMs;
}

// A coordinator that stalled removes all members, and they are back at once.
bool isBriefEmptying(const TimelineSnapshot& timeline, const GroupIncident& departure) {
    constexpr std::int64_t kMaxReturnMs = 10'000;
    constexpr std::int64_t kSameMomentMs = 500;
    const auto& states = timeline.lanes.states;
    for (std::size_t at = firstEndingAfter(states, departure.timeMs);
         at < states.size() && states[at].span.fromMs <= departure.timeMs + kSameMomentMs; ++at) {
        if (states[at].state == "Empty" && states[at].span.toMs <= departure.timeMs + kMaxReturnMs) {
            return true;
        }
    }
    return false;
}

// A value of SettledDepartures; nothing: it stays in doubt.
std::optional<std::int64_t> settle(const TimelineSnapshot& timeline, const GroupIncident& departure,
                                   const GroupHistory& history) {
    const auto& intervals = timeline.lanes.members[static_cast<std::size_t>(departure.member)].intervals;
    const std::int64_t lateMs = probeTimeOf(departure, kMinUncommittedWaitMs);
    const std::int64_t earlyMs = probeTimeOf(departure, kMaxSessionWaitMs);
    const std::size_t at = firstEndingAfter(intervals, lateMs);
    if (at == intervals.size() || !intervals[at].span.contains(lateMs) || intervals[at].assigned == nullptr) {
        return std::nullopt;
    }
    std::int64_t lastCommitMs = -1;
    std::int64_t lateLag = 0;  // the highest of its partitions
    std::int64_t earlyLag = 0;
    bool tracksArrival = false;
    for (const auto& [topic, partition] : assignedPartitionKeys(timeline, *intervals[at].assigned)) {
        const OffsetHistory& offsets = history.of(topic, partition);
        const OffsetPoint commit = offsets.recorded().at(departure.timeMs - history.commits.shiftMs);
        if (commit.offset <= 0) {
            continue;
        }
        const std::int64_t lateEnd = offsets.stampedEnd(lateMs);
        if (lateEnd < 0) {
            return std::nullopt;
        }
        lastCommitMs = std::max(lastCommitMs, commit.timeMs + history.commits.shiftMs);
        lateLag = std::max(lateLag, lateEnd - commit.offset);
        earlyLag = std::max(earlyLag, offsets.stampedEnd(earlyMs) - commit.offset);
        // Or the consumer's own commits show that the timestamps were those of the time.
        tracksArrival = tracksArrival || offsets.tracksArrival() || offsets.stampedEnd(earlyMs) <= commit.offset;
    }
    if (lastCommitMs >= 0 && lateLag == 0) {
        return kNothingWaited;
    }
    // One offset may be a marker. A member that kept records waiting for longer than a session was alive.
    const bool fitsSession =
        tracksArrival && lateLag > 1 && (earlyLag <= 1 || lastCommitMs > earlyMs) && lastCommitMs < lateMs;
    const bool usedToCommit = lastCommitMs > std::max(departure.joinedMs, history.commits.sinceMs);
    return fitsSession && usedToCommit && !isBriefEmptying(timeline, departure) ? std::optional(lastCommitMs)
                                                                                : std::nullopt;
}

void setTriggerCause(TimelineSnapshot& timeline, const GroupIncident& departure, const std::string& memberId) {
    const std::size_t at = firstEndingAfter(timeline.rebalances, departure.timeMs - 1);
    if (at == timeline.rebalances.size()) {
        return;
    }
    for (RebalanceTrigger& trigger : timeline.rebalances.change(at).triggers) {
        if (trigger.member == departure.member && trigger.reason == GroupReason::Unknown) {
            trigger.reason = departure.reason;
            trigger.certainty = departure.certainty;
            trigger.lastAliveMs = departure.silentSinceMs;
            trigger.words = fmt::format("{} timed out: {}", memberId, kWaitedReason);
        }
    }
}

}  // namespace

std::set<std::int64_t> departureProbeTimes(const TimelineSnapshot& timeline) {
    std::set<std::int64_t> times;
    for (std::size_t at = timeline.incidents.size(); at > 0 && times.size() < kMaxDepartureProbes; --at) {
        if (const GroupIncident& incident = timeline.incidents[at - 1]; isDoubtful(incident)) {
            times.insert({probeTimeOf(incident, kMinUncommittedWaitMs), probeTimeOf(incident, kMaxSessionWaitMs)});
        }
    }
    return times;
}

void settleDepartures(const TimelineSnapshot& timeline, const GroupHistory& history, SettledDepartures& settled) {
    // Without the records of the commits, a last one before a clean close may have been missed.
    if (history.commits.lastMs < 0) {
        return;
    }
    for (const GroupIncident& incident : timeline.incidents) {
        if (const auto sinceMs = isDoubtful(incident) ? settle(timeline, incident, history) : std::nullopt) {
            settled[{incident.timeMs, timeline.lanes.members[static_cast<std::size_t>(incident.member)].memberId}] =
                *sinceMs;
        }
    }
    while (settled.size() > timeline.incidents.size()) {
        settled.erase(settled.begin());
    }
}

SharedTimeline withSettledDepartures(const SharedTimeline& timeline, const SettledDepartures& settled) {
    std::shared_ptr<TimelineSnapshot> corrected;
    for (std::size_t at = 0; at < timeline->incidents.size() && !settled.empty(); ++at) {
        const GroupIncident& incident = timeline->incidents[at];
        if (!isDoubtful(incident)) {
            continue;
        }
        const std::string& memberId = timeline->lanes.members[static_cast<std::size_t>(incident.member)].memberId;
        if (const auto found = settled.find({incident.timeMs, memberId}); found != settled.end()) {
            if (corrected == nullptr) {
                corrected = std::make_shared<TimelineSnapshot>(*timeline);
            }
            ++corrected->revision;
            GroupIncident& departure = corrected->incidents.change(at);
            departure.certainty = Certainty::Inferred;
            if (found->second == kNothingWaited) {
                departure.details = "no records were waiting for it";
                continue;
            }
            departure.reason = GroupReason::SessionTimeout;
            departure.silentSinceMs = found->second;
            departure.details = kWaitedReason;
            setTriggerCause(*corrected, departure, memberId);
        }
    }
    return corrected != nullptr ? corrected : timeline;
}

}  // namespace brokerscope
