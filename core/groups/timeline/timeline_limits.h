#pragma once

#include <cstddef>
#include <cstdint>

namespace brokerscope {

struct TimelineLimits {
    std::size_t intervals = 400'000;  // of all lanes together; beyond, the oldest detail is thinned
    std::size_t marks = 20'000;
    std::size_t rebalances = 10'000;  // the oldest go last, and are counted
    std::size_t members = 200'000;    // lanes, those of members that left included
    std::size_t partitions = 1'000'000;
    std::size_t violations = 1'000;
    std::int64_t reorderMs = 10'000;       // how late an event may come and still be put in its place
    std::size_t reorderEvents = 50'000;    // at most so many are kept for that
    std::int64_t contradictionMs = 2'000;  // how long two sources may disagree before it is said
    // A member's request is seen with its response, which for a JoinGroup takes up to max.poll.interval.ms. It may be
    // this late, while the group has had at most lateRequestEvents since. That count also limits the wait for the
    // records of a gap.
    std::int64_t lateRequestMs = 310'000;
    std::size_t lateRequestEvents = 1'000;
};

}  // namespace brokerscope
