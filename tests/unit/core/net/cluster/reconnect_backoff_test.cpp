#include "core/net/cluster/reconnect_backoff.h"

#include <gtest/gtest.h>

#include <vector>

namespace brokerscope {
namespace {

constexpr std::int64_t kBackoffNsPerMs = 1'000'000;

TEST(ReconnectBackoff, TheDelayDoublesWhileEachNewConnectionIsDropped) {
    ReconnectBackoff backoff;
    std::vector<std::int64_t> delaysMs;
    std::int64_t nowNs = 0;
    for (int drop = 0; drop < 9; ++drop) {
        backoff.reached(nowNs);
        backoff.failed(nowNs);  // each request in flight fails
        const std::int64_t retryNs = backoff.failed(nowNs);
        delaysMs.push_back((retryNs - std::exchange(nowNs, retryNs)) / kBackoffNsPerMs);
    }
    EXPECT_EQ(delaysMs, (std::vector<std::int64_t>{100, 200, 400, 800, 1600, 3200, 6400, 10'000, 10'000}));

    backoff.reached(nowNs);
    nowNs += 10'000 * kBackoffNsPerMs;
    EXPECT_EQ(backoff.failed(nowNs) - nowNs, 100 * kBackoffNsPerMs);
}

}  // namespace
}  // namespace brokerscope
