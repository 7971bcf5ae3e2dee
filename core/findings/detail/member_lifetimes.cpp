#include "core/findings/detail/member_lifetimes.h"

namespace brokerscope {
namespace {

constexpr std::int64_t kMaxShortLifeMs = 180'000;
constexpr std::int64_t kMaxRestartDelayMs = 330'000;  // Kubernetes backs off for up to five minutes
constexpr std::int64_t kDefaultSessionMs = 45'000;
constexpr std::int64_t kMinProcessLifeMs = 5'000;  // instances that start together are no restarts of each other
constexpr std::int64_t kMinJobPauseMs = 15'000;

// A process that crashed is restarted before its session expires. A broker's log does not say when it fell silent.
std::int64_t processEnd(const GroupIncident& departure) {
    if (departure.silentSinceMs >= 0) {
        return departure.silentSinceMs;
    }
    if (departure.reason != GroupReason::SessionTimeout) {
        return departure.timeMs;
    }
    return std::min(departure.timeMs,
                    std::max(departure.timeMs - kDefaultSessionMs, departure.joinedMs + kMinProcessLifeMs));
}

bool endsShortLife(const GroupIncident& incident) {
    return incident.kind == GroupIncident::Kind::Departure && incident.joinedMs >= 0 &&
           incident.reason != GroupReason::PollTimeout && incident.timeMs - incident.joinedMs <= kMaxShortLifeMs;
}

}  // namespace

bool isScheduledJob(const TimelineSnapshot& timeline, const Departures& run) {
    const auto& states = timeline.lanes.states;
    std::int64_t minPeriodMs = kMaxShortLifeMs + kMaxRestartDelayMs;
    std::int64_t maxPeriodMs = 0;
    for (std::size_t i = 1; i < run.size(); ++i) {
        const GroupIncident& previous = *run[i - 1];
        const std::int64_t pauseMs = run[i]->joinedMs - previous.timeMs;
        const std::size_t between = firstEndingAfter(states, previous.timeMs + pauseMs / 2);
        if (processEnd(previous) != previous.timeMs || pauseMs < kMinJobPauseMs ||
            (between < states.size() && states[between].state == "Stable")) {
            return false;
        }
        minPeriodMs = std::min(minPeriodMs, run[i]->joinedMs - previous.joinedMs);
        maxPeriodMs = std::max(maxPeriodMs, run[i]->joinedMs - previous.joinedMs);
    }
    return maxPeriodMs < 2 * minPeriodMs;  // the backoff after a crash doubles
}

std::map<std::string, Departures> successiveLifetimes(const TimelineSnapshot& timeline,
                                                      const std::function<std::string(const MemberLane&)>& identityOf) {
    std::map<std::string, Departures> longest;
    std::map<std::string, Departures> current;
    const auto endRun = [&longest](const std::string& identity, Departures& run) {
        if (run.size() > longest[identity].size()) {
            longest[identity] = run;
        }
        run.clear();
    };
    for (const GroupIncident& one : timeline.incidents) {
        if (!endsShortLife(one)) {
            continue;
        }
        const std::string identity = identityOf(timeline.lanes.members[static_cast<std::size_t>(one.member)]);
        Departures& run = current[identity];
        const std::int64_t endedMs = run.empty() ? one.joinedMs : processEnd(*run.back());
        if (one.joinedMs - endedMs > kMaxRestartDelayMs) {
            endRun(identity, run);
        }
        if (one.joinedMs >= endedMs) {
            run.push_back(&one);
        }
    }
    for (auto& [identity, run] : current) {
        endRun(identity, run);
    }
    return longest;
}

Departures withOverlappingLifetimes(const TimelineSnapshot& timeline, const Departures& run) {
    const auto identityOf = [&timeline](const GroupIncident& departure) {
        return clientIdentity(timeline.lanes.members[static_cast<std::size_t>(departure.member)]);
    };
    const std::string identity = identityOf(*run.front());
    Departures all;
    for (const GroupIncident& one : timeline.incidents) {
        if (endsShortLife(one) && one.timeMs >= run.front()->joinedMs && one.joinedMs <= run.back()->timeMs &&
            identityOf(one) == identity) {
            all.push_back(&one);
        }
    }
    return all;
}

std::string clientIdentity(const MemberLane& member) {
    if (!member.instanceId.empty()) {
        return member.instanceId;
    }
    // Java numbers the consumers of a process: consumer-orders-1, consumer-orders-2.
    const std::string& id = member.clientId.empty() ? member.memberId : member.clientId;
    return member.host + ' ' + (id.starts_with("consumer-") ? id.substr(0, id.find_last_not_of("0123456789") + 1) : id);
}

}  // namespace brokerscope
