#include "core/groups/timeline/shared_host.h"

#include "core/groups/timeline/departures.h"
#include "core/groups/timeline/group_moment.h"
#include "core/groups/timeline/partition_tenures.h"
#include "core/groups/timeline/rebalance_runs.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope {
namespace {

// Brokers write a host as "/10.0.0.7".
std::string_view hostOfMember(const TimelineSnapshot& timeline, MemberIndex member) {
    const std::string_view host = timeline.lanes.members[static_cast<std::size_t>(member)].host;
    return host.substr(host.starts_with('/') ? 1 : 0);
}

}  // namespace

std::optional<SharedHost> sharedHost(const TimelineSnapshot& timeline, const std::set<MemberIndex>& troubled,
                                     const LaneSpan& period) {
    std::map<std::string_view, std::size_t> counts;
    for (const MemberIndex member : troubled) {
        ++counts[hostOfMember(timeline, member)];
    }
    const auto most = std::ranges::max_element(counts, {}, [](const auto& entry) { return entry.second; });
    if (most == counts.end() || most->first.empty() || most->second < 2 ||
        !isNearlyAll(most->second, troubled.size())) {
        return std::nullopt;
    }
    SharedHost shared{.host = std::string(most->first), .members = most->second, .peers = {}};
    const std::int64_t untilMs = std::min(period.toMs, timeline.lastMs);
    std::size_t spared = 0;
    std::size_t troubledThere = 0;
    for (const MemberAt& at : membersAt(timeline, std::min(period.fromMs, untilMs))) {
        const std::string_view host = hostOfMember(timeline, at.member);
        const MemberLane& lane = timeline.lanes.members[static_cast<std::size_t>(at.member)];
        if (host == shared.host) {
            ++(troubled.contains(at.member) ? troubledThere : spared);
        } else if (!host.empty() && !troubled.contains(at.member) && lane.intervals.back().span.toMs > untilMs) {
            shared.peers.push_back(at.member);
        }
    }
    // Successive members of one client say nothing about their host.
    if (troubledThere < 2 || !isNearlyAll(troubledThere, troubledThere + spared) || shared.peers.empty()) {
        return std::nullopt;
    }
    return shared;
}

std::string sharedHostText(const TimelineSnapshot& timeline, std::size_t position) {
    const RebalanceRun& run = rebalanceRuns(timeline)->list[position];
    std::set<MemberIndex> troubled;
    for (const RebalanceRun::Departure& departure : run.departures) {
        if (run.kind == EventKind::CrashLoop || isFailure(departure.reason)) {
            troubled.insert(departure.member);
        }
    }
    const auto shared = sharedHost(timeline, troubled, {.fromMs = run.fromMs - 1, .toMs = run.toMs});
    if (!shared) {
        return {};
    }
    const std::size_t peers = shared->peers.size();
    return fmt::format("{} of them ran on host {}; the {} stayed",
                       shared->members == troubled.size() ? "All" : std::to_string(shared->members), shared->host,
                       peers == 1 ? "member on another host" : fmt::format("{} members on other hosts", peers));
}

}  // namespace brokerscope
