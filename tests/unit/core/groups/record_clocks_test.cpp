#include "core/groups/record_clocks.h"

#include "core/groups/exchange_clock.h"
#include "tests/support/group_exchanges.h"
#include "tests/unit/core/internal_topics/group_values.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

constexpr std::int64_t kWatchNoon = 1'000'000'000;

// A follower of partition 7, which has been at offset 10 for a while at noon.
class FollowedClock : public ::testing::Test {
protected:
    FollowedClock() { m_clocks.endsAt(7, 10, kWatchNoon - 500, kWatchNoon); }

    // When a record is told that is stamped and arrives so long after noon.
    std::int64_t told(std::int64_t offset, std::int64_t stampMs, std::int64_t arrivalMs) {
        testing::WrittenBatch batch;
        batch.records = {testing::commit(0, 1)};
        batch.timestamp = kWatchNoon + stampMs;
        m_clocks.arrived(7, batch.at(offset), kWatchNoon + arrivalMs);
        m_clocks.endsAt(7, std::max<std::int64_t>(offset + 1, 10), kWatchNoon + arrivalMs - 100,
                        kWatchNoon + arrivalMs);
        m_event.timeMs = batch.timestamp;
        m_event.earliestMs = batch.timestamp - 20;
        m_clocks.place(7, {&m_event, 1});
        return m_event.timeMs - kWatchNoon;
    }

    RecordClocks m_clocks;
    GroupEvent m_event;
};

TEST_F(FollowedClock, ThatIsRightMovesNothing) {
    EXPECT_EQ(told(10, -900, 200), -900) << "slow to be replicated";
    EXPECT_EQ(told(11, 350, 300), 350);
    EXPECT_EQ(m_event.clockBehindMs, 0);
}

TEST_F(FollowedClock, ThatIsBehindIsKnownByTheFirstNewRecord) {
    EXPECT_EQ(told(10, -29'800, 205), 205);
    EXPECT_EQ(m_event.clockBehindMs, 30'005);
    EXPECT_EQ(m_event.earliestMs, kWatchNoon + 185);
    EXPECT_EQ(told(11, -29'700, 340), 305) << "distances are the coordinator's";
}

TEST_F(FollowedClock, ThatIsAheadIsKnownByAnyRecord) {
    EXPECT_EQ(told(3, 3'200, 205), 205);
    EXPECT_EQ(m_event.clockBehindMs, -2'995);
}

TEST_F(FollowedClock, IsNotJudgedByThePastOrByWhatWasReadLate) {
    EXPECT_EQ(told(3, -3'600'000, 200), -3'600'000);
    EXPECT_EQ(told(10, 5'000, 60'000), 5'000) << "written while the follower was away";
}

TEST_F(FollowedClock, IsRightAgainAfterReplicationHadStalled) {
    EXPECT_EQ(told(10, -20'000, 200), 200);
    EXPECT_EQ(told(11, 150, 210), 200) << "not before the one before it";
    EXPECT_EQ(m_event.clockBehindMs, 0);
    EXPECT_EQ(told(12, 900, 905), 900);
}

TEST(ExchangeClock, FollowsAWallClockAheadAndNotBack) {
    ExchangeClock clock;
    const auto sent = [&clock](std::int64_t steadyMs, std::int64_t wallMs) {
        Exchange exchange = testing::exchangeOf("ApiVersions", 0, "{}", "", steadyMs, 0);
        exchange.times.wallMs = wallMs;
        return clock.sentMs(exchange);
    };
    EXPECT_EQ(sent(1'000, kWatchNoon), kWatchNoon);
    EXPECT_EQ(sent(2'000, kWatchNoon + 1'003), kWatchNoon + 1'000);
    EXPECT_EQ(sent(3'000, kWatchNoon + 90'000), kWatchNoon + 90'000) << "the machine has slept";
    EXPECT_EQ(sent(4'000, kWatchNoon + 31'000), kWatchNoon + 91'000);
    EXPECT_EQ(clock.ofWall(kWatchNoon + 32'000), kWatchNoon + 92'000);
}

}  // namespace
}  // namespace brokerscope
