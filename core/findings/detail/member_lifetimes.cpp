#include "core/findings/detail/member_lifetimes.h"

namespace brokerscope {
namespace {

constexpr std::int64_t kMaxShortLifeMs = 180'000;
constexpr std::int64_t kMaxRestartDelayMs = 330'000;  // Kubernetes backs off for up to five minutes

}  // namespace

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
        if (one.kind != GroupIncident::Kind::Departure || one.joinedMs < 0 || one.reason == GroupReason::PollTimeout ||
            one.timeMs - one.joinedMs > kMaxShortLifeMs) {
            continue;
        }
        const std::string identity = identityOf(timeline.lanes.members[static_cast<std::size_t>(one.member)]);
        Departures& run = current[identity];
        // A process that crashed is restarted before its session expires.
        const std::int64_t endedMs = run.empty()                      ? one.joinedMs
                                     : run.back()->silentSinceMs >= 0 ? run.back()->silentSinceMs
                                                                      : run.back()->timeMs;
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

std::string clientIdentity(const MemberLane& member) {
    if (!member.instanceId.empty()) {
        return member.instanceId;
    }
    // Java numbers the consumers of a process: consumer-orders-1, consumer-orders-2.
    const std::string& id = member.clientId.empty() ? member.memberId : member.clientId;
    return member.host + ' ' + (id.starts_with("consumer-") ? id.substr(0, id.find_last_not_of("0123456789") + 1) : id);
}

}  // namespace brokerscope
