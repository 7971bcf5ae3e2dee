#include "core/groups/timeline/member_lifetimes.h"
#include <utility>

namespace brokerscope {
namespace {

constexpr std::int64_t kMaxShortLifeMs = 180'000;
constexpr std::int64_t kMinProcessLifeMs = 5'000;  // instances that start together are no restarts of each other

bool endsShortLife(const GroupIncident& incident) {
    return incident.kind == GroupIncident::Kind::Departure && incident.joinedMs >= 0 &&
           incident.reason != GroupReason::PollTimeout && incident.timeMs - incident.joinedMs <= kMaxShortLifeMs;
}

}  // namespace

// A broker's log does not say when it fell silent.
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

std::multimap<std::string, Departures>
successiveLifetimes(const TimelineSnapshot& timeline, const std::function<std::string(const MemberLane&)>& identityOf) {
    std::multimap<std::string, Departures> runs;
    std::map<std::string, Departures> current;
    for (const GroupIncident& one : timeline.incidents) {
        if (!endsShortLife(one)) {
            continue;
        }
        const std::string identity = identityOf(timeline.lanes.members[static_cast<std::size_t>(one.member)]);
        Departures& run = current[identity];
        const std::int64_t endedMs = run.empty() ? one.joinedMs : processEnd(*run.back());
        if (one.joinedMs - endedMs > kMaxRestartDelayMs) {
            runs.emplace(identity, std::exchange(run, {}));
        }
        if (one.joinedMs >= endedMs) {
            run.push_back(&one);
        }
    }
    runs.merge(current);
    return runs;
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

// A static member never leaves.
bool hasLastMemberDied(const TimelineSnapshot& timeline) {
    for (std::size_t at = timeline.incidents.size(); at-- > 0;) {
        if (const GroupIncident& one = timeline.incidents[at]; one.kind == GroupIncident::Kind::Departure) {
            return one.reason == GroupReason::SessionTimeout && !endsShortLife(one) &&
                   timeline.lanes.members[static_cast<std::size_t>(one.member)].instanceId.empty();
        }
    }
    return false;
}

std::string clientIdentity(const MemberLane& member) {
    if (!member.instanceId.empty()) {
        return member.instanceId;
    }
    // Java numbers the consumers of a process: consumer-orders-1, consumer-orders-2.
    const std::string& id = member.clientId.empty() ? member.memberId : member.clientId;
    return member.host + ' ' + (id.starts_with("consumer-") ? id.substr(0, id.find_last_not_of("0123456789") + 1) : id);
}

std::string applicationOf(const MemberLane& member) {
    constexpr std::size_t kClientKindLength = 3;  // of a client id's start
    return member.host + member.clientId.substr(0, kClientKindLength);
}

}  // namespace brokerscope
