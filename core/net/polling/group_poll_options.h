#pragma once

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>

namespace brokerscope {

// Which groups a cluster is asked about, and how often. A value; times in ms.
struct GroupPollOptions {
    std::set<std::string> groups;  // empty: all that brokers list
    bool isDescribing = true;      // false: the list alone
    std::int64_t calmMs = 2000;    // from one answer to the next question
    std::int64_t busyMs = 250;     // while a rebalance runs
    std::int64_t listMs = 5000;
    std::int64_t metadataMs = 10'000;
    std::int64_t configsMs = -1;  // how long members may be silent, of groups whose configuration says it; -1: never
    bool reportsBrokers = false;  // each broker that does not list its groups, with the reason
    // The cap on all requests of the poll, on average; a second's worth may go at once.
    std::int64_t maxRequestsPerSecond = 50;
    // Groups that are neither named, visible nor reported as busy share this rate. 0: all keep `calmMs`.
    std::int64_t maxGroupsPerSecond = 250;
    // They also share this many bytes of responses. 0: there is no such limit.
    std::int64_t maxGroupBytesPerSecond = 0;
    bool isIdle = false;  // nobody looks at the results, so lists and metadata are read every kIdleMs

    static constexpr std::int64_t kIdleMs = 30'000;

    std::int64_t metadataIntervalMs() const { return std::max(metadataMs, isIdle ? kIdleMs : 0); }
    // The interval of those groups in a cluster with so many: `calmMs`, or longer.
    std::int64_t backgroundMs(std::size_t groupCount) const {
        const bool isShared = groups.empty() && maxGroupsPerSecond > 0;
        return std::max(calmMs, isShared ? static_cast<std::int64_t>(groupCount) * 1000 / maxGroupsPerSecond : 0);
    }
    // The interval of lists: `listMs`, or a millisecond for each group.
    std::int64_t listIntervalMs(std::size_t groupCount) const {
        return std::max({listMs, static_cast<std::int64_t>(groupCount), isIdle ? kIdleMs : 0});
    }
};

}  // namespace brokerscope
