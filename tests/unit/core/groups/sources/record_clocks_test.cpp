#include "core/groups/sources/record_clocks.h"

#include "core/base/strings/base64.h"
#include "core/exchange/connection/connection_decoder.h"
#include "core/groups/sources/exchange_clock.h"
#include "core/groups/sources/group_sources.h"
#include "tests/support/group_exchanges.h"
#include "tests/unit/core/groups/group_story.h"
#include "tests/unit/core/storage/consumer_offsets/group_values.h"

#include <gmock/gmock.h>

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
}

// A live watch: answers are timed, their records given, and a timeline is made of what comes out.
class WatchedClocks : public ::testing::Test {
protected:
    // Partition 0 is asked from `m_end` on, and answers 400 ms later. `stampMs`: of a commit that is there now.
    void fetch(std::int64_t steadyMs, std::optional<std::int64_t> stampMs = {}, bool isThrottled = false) {
        testing::WrittenBatch batch;
        batch.records = {testing::commit(0, m_end)};
        batch.timestamp = kWatchNoon + stampMs.value_or(0);
        const ByteBuffer set = stampMs ? batch.at(m_end) : ByteBuffer();
        const std::string asked = fmt::format(
            R"({{"sessionEpoch":-1,"topics":[{{"topic":"__consumer_offsets","partitions":[{{"partition":0,"fetchOffset":{}}}]}}]}})",
            m_end);
        m_end += stampMs ? 1 : 0;
        const std::string told = fmt::format(
            R"({{"throttleTimeMs":{},"responses":[{{"topic":"__consumer_offsets","partitions":[{{"partitionIndex":0,"highWatermark":{},"records":"{}"}}]}}]}})",
            isThrottled ? 900 : 0, m_end, toBase64(set));
        m_decoder.requestFrame(testing::requestFrame("Fetch", 12, asked), {.token = ++m_token}, timeAt(steadyMs));
        m_decoder.requestWritten(m_token, timeAt(steadyMs));
        m_decoder.responseBytes(*testing::responseFrame("Fetch", 12, told), timeAt(steadyMs + 400));
        for (const Exchange& exchange : m_decoder.take()) {
            m_sources.timeFetch(exchange);
        }
        m_sources.records(0, set, m_events);
    }
    StreamTime timeAt(std::int64_t steadyMs) const { return {steadyMs * 1'000'000, kWatchNoon + steadyMs + m_setByMs}; }
    std::vector<std::string> marks() const {
        std::vector<std::string> words;
        const GroupTimeline timeline = stories::timelineOf(m_events);
        for (const LaneMark& mark : timeline.lanes().marks) {
            if (mark.kind == LaneMark::Kind::ClockJump) {
                words.push_back(mark.words);
            }
        }
        return words;
    }

    GroupSources m_sources{SchemaRegistry::embedded(), {{"g"}, 0, false, {}, {}}};
    ConnectionDecoder m_decoder{SchemaRegistry::embedded(), {ConnectionId{1}, {"b", 9092}, -1, {}, {}, nullptr}};
    std::vector<GroupEvent> m_events;
    std::int64_t m_end = 10;
    std::uint64_t m_token = 0;
    std::int64_t m_setByMs = 0;  // the wall clock
};

TEST_F(WatchedClocks, ThatDifferAreToldOnceAndSoIsTheirMeeting) {
    fetch(1'000);
    fetch(1'400, -28'200);
    m_sources.recordsBlind(0, 1, kWatchNoon + 1'900, "lost", m_events);
    fetch(1'800, -27'800);
    fetch(2'200, 2'600);
    EXPECT_THAT(marks(),
                ::testing::ElementsAre(::testing::HasSubstr("30000 ms behind"), ::testing::HasSubstr("back in sync")));
}

TEST_F(WatchedClocks, ThatAgreeAreNotDoubtedForAQuotaOrASleep) {
    fetch(1'000);
    for (const std::int64_t steadyMs : {2'000, 4'000, 6'000}) {
        fetch(steadyMs, {}, true);
    }
    fetch(7'000, 1'500);
    m_setByMs = 600'000;
    fetch(8'000, 300'000);
    fetch(8'400, 608'700);
    EXPECT_THAT(marks(), ::testing::IsEmpty());
    EXPECT_EQ(m_events.back().timeMs, kWatchNoon + 608'700);
}

TEST_F(WatchedClocks, GoOnTogetherWhenTheWallClockIsSetBack) {
    fetch(1'000);
    m_setByMs = -60'000;
    fetch(1'400, 1'700);
    Exchange listed = testing::exchangeOf(
        "ListGroups", 5, "{}",
        R"({"groups":[{"groupId":"g","protocolType":"consumer","groupState":"Stable","groupType":"classic"}]})", 2'000,
        2'005);
    listed.times.wallMs = timeAt(2'000).wallMs;
    m_sources.exchange(listed, m_events);
    EXPECT_EQ(m_events.front().timeMs, kWatchNoon + 1'700);
    EXPECT_EQ(m_events.back().timeMs, kWatchNoon + 2'005) << "though it is the first answer of its kind";
}

}  // namespace
}  // namespace brokerscope
