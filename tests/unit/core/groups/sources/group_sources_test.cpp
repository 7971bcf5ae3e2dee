#include "core/groups/sources/group_sources.h"

#include "tests/support/group_exchanges.h"
#include "tests/unit/core/groups/group_story.h"
#include "tests/unit/core/storage/consumer_offsets/group_values.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

using testing::exchangeOf;

std::size_t eventsOf(const GroupSourcesOptions& options, const Exchange& exchange) {
    GroupSources sources(SchemaRegistry::embedded(), options);
    std::vector<GroupEvent> events;
    sources.exchange(exchange, events);
    return events.size();
}

// One exchange for each of those who read them: lists, descriptions, configurations, and what members say.
std::vector<Exchange> toldExchanges() {
    return {exchangeOf("ListGroups", 5, "{}",
                       R"({"groups":[{"groupId":"g","protocolType":"consumer","groupState":"Stable",
                           "groupType":"classic"}]})",
                       995, 1000),
            exchangeOf("DescribeGroups", 5, "{}",
                       R"({"groups":[{"groupId":"g","groupState":"Stable","protocolType":"consumer",
                           "protocolData":"range","members":[]}]})",
                       995, 1000),
            exchangeOf("DescribeConfigs", 4, "{}",
                       R"({"results":[{"errorCode":0,"errorMessage":null,"resourceType":32,"resourceName":"g",
                           "configs":[{"name":"consumer.session.timeout.ms","value":"45000","readOnly":false,
                           "isSensitive":false}]}]})",
                       995, 1000),
            exchangeOf("JoinGroup", 9, R"({"groupId":"g","memberId":"m","protocolType":"consumer"})",
                       R"({"errorCode":0,"generationId":3,"protocolType":"consumer","protocolName":"range","leader":"m",
                           "memberId":"m","members":[{"memberId":"m","metadata":""},{"memberId":"n","metadata":""}]})",
                       995, 1000)};
}

TEST(GroupSources, EveryReaderKeepsToTheLimits) {
    GroupSourcesOptions narrow;
    narrow.limits.depth = 0;  // nothing within arrays
    for (const Exchange& exchange : toldExchanges()) {
        EXPECT_LT(eventsOf(narrow, exchange), eventsOf({}, exchange)) << *exchange.apiKey;
    }
}

TEST(GroupSources, EveryReaderKeepsToTheRelease) {
    const Exchange described =
        exchangeOf("StreamsGroupDescribe", 0, "{}",
                   R"({"groups":[{"errorCode":0,"groupId":"g","groupState":"Stable","groupEpoch":3,"assignmentEpoch":3,
            "topology":null,"members":[]}]})",
                   995, 1000);
    EXPECT_GT(eventsOf({}, described), 0U);
    GroupSourcesOptions older;
    older.choice.release = "3.9.2";
    EXPECT_EQ(eventsOf(older, described), 0U) << "which has no groups of that type";
    const Exchange beat = exchangeOf("StreamsGroupHeartbeat", 0,
                                     R"({"groupId":"g","memberId":"m","memberEpoch":0,"rebalanceTimeoutMs":1000})",
                                     R"({"memberId":"m","memberEpoch":1})", 995, 1000);
    EXPECT_GT(eventsOf({}, beat), 0U);
    EXPECT_EQ(eventsOf(older, beat), 0U);
}

// A recording tells what the watch that made it told: which records it could not read.
TEST(GroupSources, FetchAnswersThatRefuseAreBlindTimes) {
    GroupSourcesOptions options;
    options.groups = {"g"};
    GroupSources sources(SchemaRegistry::embedded(), options);
    std::vector<GroupEvent> events;
    const auto fetched = [](int code, std::int64_t ms) {
        return exchangeOf("Fetch", 12, "{}",
                          R"({"responses":[{"topic":"__consumer_offsets","partitions":[{"partitionIndex":0,
                              "errorCode":)" +
                              std::to_string(code) + R"(,"highWatermark":0,"records":null}]}]})",
                          ms, ms + 5);
    };
    sources.exchange(fetched(6, 500), events);
    EXPECT_TRUE(events.empty()) << "a leader that moves";
    sources.exchange(fetched(29, 1000), events);
    sources.exchange(fetched(29, 2000), events);
    ASSERT_EQ(events.size(), 1U);
    ASSERT_TRUE(std::holds_alternative<SourceBlind>(events[0].said));
    EXPECT_EQ(std::get<SourceBlind>(events[0].said).why,
              "TOPIC_AUTHORIZATION_FAILED (29): not authorised to READ topic __consumer_offsets");
    sources.exchange(fetched(0, 3000), events);
    ASSERT_EQ(events.size(), 2U);
    EXPECT_TRUE(std::get<SourceBlind>(events[1].said).isOver);
    GroupSources live(SchemaRegistry::embedded(), {{"g"}, 0, false, {}, {}});
    events.clear();
    live.exchange(fetched(29, 1000), events);
    EXPECT_TRUE(events.empty()) << "whoever reads them says so itself";
}

// Where no partition may be read, it is said of each group once: of those that are named, and of those that come up.
TEST(GroupSources, WithoutRecordsEveryGroupIsToldSo) {
    GroupSourcesOptions options;
    options.groups = {"named"};
    GroupSources sources(SchemaRegistry::embedded(), options);
    std::vector<GroupEvent> events;
    sources.recordsBlind(-1, 0, 1000, "not allowed", events);
    ASSERT_EQ(events.size(), 1U);
    EXPECT_EQ(events[0].group, "named");
    ASSERT_TRUE(std::holds_alternative<SourceBlind>(events[0].said));
    EXPECT_EQ(std::get<SourceBlind>(events[0].said).why, "not allowed");
    events.clear();
    sources.recordsBlind(-1, 0, 2000, "not allowed", events);
    EXPECT_TRUE(events.empty());
    sources.recordsSeen(0, 1, 3000, events);
    EXPECT_EQ(events.size(), 1U);
    events.clear();
    sources.recordsBlind(-1, 0, 4000, "not allowed", events);
    EXPECT_EQ(events.size(), 1U);
}

TEST(GroupSources, TheFirstMembersOfAClusterWithoutGroupsHaveJoinedSince) {
    GroupSources sources(SchemaRegistry::embedded(), {});
    std::vector<GroupEvent> events;
    const Exchange without = exchangeOf("Metadata", 9, R"({"topics":[{"name":"__consumer_offsets"}]})",
                                        R"({"topics":[{"errorCode":3,"name":"__consumer_offsets"}]})", 100, 105);
    sources.exchange(without, events);
    sources.exchange(toldExchanges()[1], events);
    ASSERT_TRUE(std::holds_alternative<MemberRoster>(events.back().said));
    EXPECT_EQ(events.back().earliestMs, without.times.wallMs);
}

TEST(GroupSources, ARecordedLossOfTheCoordinatorIsABlindTime) {
    GroupSources sources(SchemaRegistry::embedded(), {});
    std::vector<GroupEvent> events;
    const Exchange described = toldExchanges()[1];
    sources.exchange(described, events);
    Exchange outage = exchangeOf(nullptr, nullptr, 1'400, 0);
    outage.brokerId = -1;  // a bootstrap address is known by no id
    outage.internal = true;
    outage.failure = TransportError{failure(MessageId::ConnectRefused).error(), {}};
    for (const Endpoint& broker : {Endpoint{"other", 9092}, described.broker}) {
        outage.broker = broker;
        sources.exchange(outage, events);
        EXPECT_EQ(std::holds_alternative<SourceBlind>(events.back().said), broker == described.broker);
    }
    EXPECT_EQ(events.back().earliestMs, 1'000) << "since the last answer";
}

TEST(GroupSources, ARecordedLossOfAFetchIsNoBlindTime) {
    GroupSources sources(SchemaRegistry::embedded(), {});
    std::vector<GroupEvent> events;
    sources.exchange(toldExchanges()[1], events);
    Exchange lost = exchangeOf("Fetch", 12, "{}", "", 1'200, 0);
    lost.internal = true;
    lost.failure = TransportError{failure(MessageId::ConnectionClosed).error(), {}};
    events.clear();
    sources.exchange(lost, events);
    EXPECT_TRUE(events.empty());
}

TEST(GroupSources, ACoordinatorThatStallsLeavesABlindTime) {
    GroupSources sources(SchemaRegistry::embedded(), {});
    std::vector<GroupEvent> events;
    const Exchange first = toldExchanges()[1];
    sources.exchange(first, events);
    events.clear();
    sources.exchange(exchangeOf(first.request, first.response, 2'000, 14'000), events);
    ASSERT_GE(events.size(), 2U);
    EXPECT_TRUE(std::get<SourceBlind>(events[1].said).isOver);
    EXPECT_EQ(events[1].earliestMs, 1'000);
    EXPECT_EQ(events[1].timeMs, 14'000);
}

TEST(GroupSources, ARefusalLastsHoweverOftenItIsRepeated) {
    for (const int code : {14, 30, 69}) {
        GroupSources sources(SchemaRegistry::embedded(), {});
        std::vector<GroupEvent> events;
        sources.exchange(toldExchanges()[1], events);
        const std::string refusal = fmt::format(R"({{"groups":[{{"groupId":"g","errorCode":{}}}]}})", code);
        for (std::int64_t ms = 2'000; ms < 7'000; ms += 1'000) {
            sources.exchange(exchangeOf("DescribeGroups", 6, "{}", refusal, ms, ms + 1), events);
        }
        ASSERT_TRUE(std::holds_alternative<SourceBlind>(events.back().said)) << code;
        EXPECT_FALSE(std::get<SourceBlind>(events.back().said).isOver) << code;
    }
}

TEST(GroupSources, ARefusalAfterAnOutageIsABlindTimeOfItsOwn) {
    GroupSources sources(SchemaRegistry::embedded(), {});
    std::vector<GroupEvent> events;
    sources.exchange(toldExchanges()[1], events);
    sources.describeBlind({"g"}, 2'000, "lost", events);
    std::int64_t ms = 2'000;
    for (const int code : {14, 30, 35, 30}) {
        ms += 1'000;
        const std::string refusal = fmt::format(R"({{"groups":[{{"groupId":"g","errorCode":{}}}]}})", code);
        Exchange refused = exchangeOf("DescribeGroups", 6, "{}", refusal, ms - 1, ms);
        refused.id = static_cast<ExchangeId>(ms);
        sources.exchange(refused, events);
    }
    const GroupTimeline timeline = stories::timelineOf(events);
    const auto& blind = timeline.lanes().blind;
    ASSERT_EQ(blind.size(), 2U);
    EXPECT_EQ(blind[0].why, "lost");
    EXPECT_EQ(blind[0].span.toMs, 4'000);
    EXPECT_EQ(blind[1].why, "GROUP_AUTHORIZATION_FAILED (30): not authorised to DESCRIBE the group");
    EXPECT_EQ(blind[1].span.fromMs, 4'000);
    EXPECT_EQ(blind[1].span.toMs, kStillGoing);
}

TEST(GroupSources, AGroupThatIsMadeAnewBetweenTwoLooksIsToldAnew) {
    GroupSources sources(SchemaRegistry::embedded(), {});
    std::vector<GroupEvent> events;
    sources.exchange(toldExchanges()[1], events);
    testing::WrittenBatch batch;
    batch.records = {testing::classic(1, {}), testing::gone(2)};
    sources.records(0, batch.at(0), events);
    ASSERT_TRUE(std::holds_alternative<GroupGone>(events.back().said));
    events.clear();
    sources.exchange(toldExchanges()[1], events);
    ASSERT_FALSE(events.empty());
    EXPECT_TRUE(std::holds_alternative<GroupStatus>(events.front().said));
}

TEST(GroupSources, RecordsThatCannotBeReadAreToldOfOnceWhileThatLasts) {
    GroupSources sources(SchemaRegistry::embedded(), {{"g"}, 0, false, {}, {}});
    std::vector<GroupEvent> events;
    sources.recordsBlind(0, 1, 1'000, "not allowed", events);
    sources.recordsBlind(0, 1, 9'000, "not allowed", events);
    EXPECT_EQ(events.size(), 1U);
    sources.recordsSeen(0, 1, 10'000, events);
    sources.recordsBlind(0, 1, 11'000, "not allowed", events);
    EXPECT_EQ(events.size(), 3U);
}

}  // namespace
}  // namespace brokerscope
