#pragma once

#include "core/groups/lag/lag_episodes.h"
#include "core/groups/timeline/rebalance_runs.h"

namespace brokerscope {

// The one partition that nearly all members of a loop owned when they departed.
struct FatalPartition {
    std::string topic;
    std::int32_t partition = -1;
    std::size_t owners = 0;                      // that departed
    std::size_t departures = 0;                  // in the whole loop
    bool areSoon = false;                        // most of them within seconds of getting it
    std::optional<LagEpisode::Part> stall = {};  // its longest during the loop
    OddRecord odd = {};                          // at or soon after the commit of `stall`

    std::string name() const;           // "payments-7"
    std::int64_t recordOffset() const;  // of the odd record, else of the first unread one; -1: no stall is known
    // "36 members died within seconds of getting payments-7"
    std::string deathsText() const;
    // "Offset 83 is text, while its neighbours are JSON. The partition was stuck for 6 min"; empty: no stall is known.
    std::string stallText() const;
};

// Of the run of rebalances at that position. Nothing: it is no loop, or the evidence singles out no partition.
// `lag` is the latest reading, a gap, or empty. Any thread.
std::optional<FatalPartition> fatalPartition(const TimelineSnapshot& timeline, std::size_t position,
                                             const GroupLag& lag);

// The stalls that overlap that period (ms since 1970) for at least half as long as any does, the longest first. They
// point into the episodes of `lag`.
std::vector<const LagEpisode::Part*> stallsThroughout(const GroupLag& lag, std::int64_t fromMs, std::int64_t toMs);

}  // namespace brokerscope
