#include "core/exchange/local_clock.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

constexpr std::int64_t kSystemStartMs = 1'800'000'000'000;
constexpr std::int64_t kTwoHoursMs = 7'200'000;

TEST(JumpFilter, LeavesOutAJumpInEitherDirection) {
    for (const std::int64_t jumpMs : {kTwoHoursMs, -kTwoHoursMs}) {
        JumpFilter clock;
        EXPECT_EQ(clock.filter(kSystemStartMs, 50), kSystemStartMs);
        EXPECT_EQ(clock.filter(kSystemStartMs + 400 + jumpMs, 450), kSystemStartMs + 400);
        EXPECT_EQ(clock.filter(kSystemStartMs + 900 + jumpMs, 950), kSystemStartMs + 900);
        EXPECT_EQ(clock.filter(kSystemStartMs + 1'000, 1'050), kSystemStartMs + 1'000) << "it was set right again";
    }
}

TEST(JumpFilter, CountsASleepAndFollowsADrift) {
    JumpFilter clock;
    clock.filter(kSystemStartMs, 0);
    for (std::int64_t night = 1; night <= 10; ++night) {
        const std::int64_t systemMs = kSystemStartMs + night * (kTwoHoursMs + 500);
        EXPECT_EQ(clock.filter(systemMs, night * kTwoHoursMs), systemMs);
    }
}

}  // namespace
}  // namespace brokerscope
