#include "core/groups/timeline/returning_members.h"

#include "core/groups/timeline/member_names.h"

#include <algorithm>
#include <map>
#include <set>

namespace brokerscope {
namespace {

const MemberLane& laneOfMember(const GroupLanes& lanes, MemberIndex member) {
    return lanes.members[static_cast<std::size_t>(member)];
}

// When each stem first appeared. Those that were there from the start have no order.
std::map<std::string_view, std::int64_t> firstTimesOfStems(const GroupLanes& lanes) {
    std::map<std::string_view, std::int64_t> firstMs;
    for (const MemberLane& member : lanes.members) {
        if (member.intervals.empty() || member.intervals.front().wasThere) {
            firstMs[memberNameStem(member)] = 0;
        } else {
            firstMs.try_emplace(memberNameStem(member), member.intervals.front().span.fromMs);
        }
    }
    return firstMs;
}

}  // namespace

bool haveSameNamesReturned(const GroupLanes& lanes, const RebalanceRun& run) {
    if (run.departures.empty() || run.failures() != run.departures.size() ||
        run.joined.size() != run.departures.size()) {
        return false;
    }
    std::set<std::string> departed;
    for (const RebalanceRun::Departure& departure : run.departures) {
        departed.insert(clientIdentity(laneOfMember(lanes, departure.member)));
    }
    // Members that share a name may be any process.
    return departed.size() == run.departures.size() && std::ranges::all_of(run.joined, [&](MemberIndex member) {
               const MemberLane& lane = laneOfMember(lanes, member);
               return !lane.clientId.empty() && departed.erase(clientIdentity(lane)) == 1;
           });
}

void markRollbacks(const GroupLanes& lanes, std::span<RebalanceRun> runs) {
    if (!std::ranges::contains(runs, EventKind::Deployment, &RebalanceRun::kind)) {
        return;
    }
    const auto firstMs = firstTimesOfStems(lanes);
    for (RebalanceRun& run : runs) {
        if (run.kind != EventKind::Deployment) {
            continue;
        }
        const std::string_view stem = memberNameStem(laneOfMember(lanes, run.joined.back()));
        const std::string_view replaced = memberNameStem(laneOfMember(lanes, run.departures.back().member));
        if (!stem.empty() && firstMs.at(stem) < firstMs.at(replaced)) {
            run.earlierStem = stem;
        }
    }
}

}  // namespace brokerscope
