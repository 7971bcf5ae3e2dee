#pragma once

#include "core/groups/timeline/rebalance_runs.h"

namespace brokerscope {

// A rebalance, or the restart of a static member, with the members that came and went in it.
struct MembershipStep {
    std::int64_t fromMs = 0;  // as in RebalanceRun
    std::int64_t toMs = 0;
    std::int64_t firstChangeMs = 0;  // its start, or a join or departure before that
    std::int64_t lastSignMs = -1;    // the latest of its departed members
    std::size_t rebalance = 0;       // its position; of a restart, that of the next one
    bool isRebalance = true;
    std::vector<MemberIndex> joined = {};
    std::vector<RebalanceRun::Departure> departures = {};
    std::size_t membersBefore = 0;
    bool endsEmpty = false;

    bool changesMembers() const { return !joined.empty() || !departures.empty(); }
    bool hasFailure() const;
};

// Ascending by their end.
std::vector<MembershipStep> membershipSteps(const TimelineSnapshot& timeline);

}  // namespace brokerscope
