// Online migration (KIP-848) as the wire shows it. Members have connections of their own, so that their exchanges
// overlap, and a timeline is given each when it is answered.
#include "core/exchange/topic_names.h"
#include "core/groups/sources/exchange_events.h"
#include "tests/support/group_exchanges.h"
#include "tests/unit/core/groups/group_story.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

namespace brokerscope {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

// Of the topic "t", in version 0.
constexpr std::string_view kWantsT = "AAAAAAABAAF0/////w==";
constexpr std::string_view kAllThree = "AAAAAAABAAF0AAAAAwAAAAAAAAABAAAAAv////8=";
constexpr std::string_view kFirstTwo = "AAAAAAABAAF0AAAAAgAAAAAAAAAB/////w==";

// Member a speaks the classic protocol, member b the consumer protocol. Times in ms.
class Conversation {
public:
    void aBeats(int generation, int errorCode, std::int64_t sentMs, std::int64_t answeredMs) {
        add("Heartbeat", 4, fmt::format(R"("memberId":"a","generationId":{})", generation),
            fmt::format(R"("errorCode":{})", errorCode), sentMs, answeredMs);
    }
    // Takes 6 ms. `listed`: the members that a leader is told, as JSON.
    void aJoins(int generation, std::string_view assignment, std::int64_t sentMs, std::string_view listed = {}) {
        add("JoinGroup", 9,
            fmt::format(R"("memberId":"a","sessionTimeoutMs":45000,"protocolType":"consumer",)"
                        R"("protocols":[{{"name":"range","metadata":"{}"}}])",
                        kWantsT),
            fmt::format(R"("memberId":"a","generationId":{},"protocolName":"range","members":[{}])", generation,
                        listed),
            sentMs, sentMs + 2);
        add("SyncGroup", 5, fmt::format(R"("memberId":"a","generationId":{})", generation),
            fmt::format(R"("assignment":"{}")", assignment), sentMs + 4, sentMs + 6);
    }
    void bSends(int epoch, const std::string& answer, std::int64_t sentMs, std::int64_t answeredMs) {
        add("ConsumerGroupHeartbeat", 1,
            fmt::format(R"("memberId":"b","memberEpoch":{}{})", epoch,
                        epoch == 0 ? R"(,"subscribedTopicNames":["t"],"topicPartitions":[])" : ""),
            answer, sentMs, answeredMs);
    }
    static std::string given(std::string_view partitions) {
        return fmt::format(
            R"("memberId":"b","memberEpoch":2,"assignment":{{"topicPartitions":[{{"topicId":"{}","partitions":[{}]}}]}})",
            testing::kOrders, partitions);
    }

    void beginClassic() {
        aJoins(1, kAllThree, 1'000);
        aBeats(1, 0, 1'500, 1'501);
    }
    // a is told at 2 030 and has joined again at 2 046; b has its partition at 2 201.
    void upgrade(std::int64_t answeredMs) {
        bSends(0, given(""), 2'000, answeredMs);
        aBeats(1, 27, 2'020, 2'030);
        aJoins(2, kFirstTwo, 2'040);
        bSends(2, given("2"), 2'200, 2'201);
        aBeats(2, 0, 2'500, 2'501);
    }

    GroupTimeline timeline(const std::vector<GroupEvent>& ofOtherSources = {}) {
        const NestedOpener opener(SchemaRegistry::embedded());
        const auto names = std::make_shared<TopicNames>();
        names->learn(Uuid::fromString(testing::kOrders).value(), "t");
        ExchangeEvents wire(SchemaRegistry::embedded(), opener, names, {}, {});
        std::ranges::stable_sort(m_exchanges, {}, [](const Exchange& one) { return one.times.lastByteNs; });
        GroupTimeline timeline("g");
        timeline.append(ofOtherSources);
        for (const Exchange& exchange : m_exchanges) {
            std::vector<GroupEvent> events;
            wire.take(exchange, events);
            timeline.append(events);
        }
        return timeline;
    }

private:
    void add(const std::string& api, int version, const std::string& request, const std::string& answer,
             std::int64_t sentMs, std::int64_t answeredMs) {
        m_exchanges.push_back(testing::exchangeOf(api, version, fmt::format(R"({{"groupId":"g",{}}})", request),
                                                  fmt::format("{{{}}}", answer), sentMs, answeredMs));
    }

    std::vector<Exchange> m_exchanges;
};

// Those that began at `fromMs` or later: "consumer migration 2000-2201 t-2:a>b".
std::vector<std::string> rebalancesOf(const GroupTimeline& timeline, std::int64_t fromMs) {
    std::vector<std::string> all;
    for (const Rebalance& rebalance : timeline.rebalances()) {
        if (rebalance.span.fromMs < fromMs) {
            continue;
        }
        std::string text = fmt::format("{} {} {}-{}", groupTypeName(rebalance.type),
                                       groupReasonName(rebalance.triggers.front().reason), rebalance.span.fromMs,
                                       rebalance.span.toMs == kStillGoing ? "" : std::to_string(rebalance.span.toMs));
        for (const MovedPartition& moved : rebalance.moved) {
            text += fmt::format(" t-{}:{}>{}",
                                timeline.lanes().partitions[static_cast<std::size_t>(moved.partition)].partition,
                                stories::nameOf(timeline, moved.from), stories::nameOf(timeline, moved.to));
        }
        all.push_back(std::move(text));
    }
    return all;
}

TEST(WireMigration, AnUpgradeIsOneRebalanceWheneverTheJoinIsAnswered) {
    for (const std::int64_t answeredMs : {2'000, 2'010, 2'025, 2'035, 2'041, 2'043, 2'045, 2'100}) {
        Conversation talk;
        talk.beginClassic();
        talk.upgrade(answeredMs);
        const GroupTimeline timeline = talk.timeline();
        EXPECT_THAT(rebalancesOf(timeline, 2'000), ElementsAre("consumer migration 2000-2201 t-2:a>b")) << answeredMs;
        EXPECT_EQ(timeline.lanes().states.back().state, "Stable") << answeredMs;
        const auto isClassicState = [](const auto& interval) {
            return interval.span.fromMs >= 2'000 && isClassicRebalancing(interval.state);
        };
        EXPECT_TRUE(std::ranges::none_of(timeline.lanes().states, isClassicState)) << answeredMs;
        EXPECT_THAT(timeline.violations(), IsEmpty()) << answeredMs;
    }
}

TEST(WireMigration, ADowngradeIsToldWheneverTheLeaveIsAnswered) {
    for (const std::int64_t answeredMs : {3'001, 3'025, 3'035, 3'043, 3'100}) {
        Conversation talk;
        talk.beginClassic();
        talk.upgrade(2'010);
        talk.bSends(-1, R"("memberId":"b","memberEpoch":-1)", 3'000, answeredMs);
        talk.aBeats(2, 27, 2'999, 3'030);
        talk.aJoins(3, kAllThree, 3'040);
        talk.aBeats(3, 0, 3'500, 3'501);
        const GroupTimeline timeline = talk.timeline();
        EXPECT_THAT(rebalancesOf(timeline, 2'600),
                    ElementsAre("consumer left 3000-3030 t-2:b>-", "classic migration 3030-3046 t-2:b>a"))
            << answeredMs;
        EXPECT_EQ(timeline.type(), GroupType::Classic) << answeredMs;
        EXPECT_EQ(timeline.rebalances().back().mode, "eager") << answeredMs;
    }
}

TEST(WireMigration, ADowngradeMayBeToldInTheMomentOfTheLeave) {
    Conversation talk;
    talk.beginClassic();
    talk.upgrade(2'010);
    talk.bSends(-1, R"("memberId":"b","memberEpoch":-1)", 3'000, 3'000);
    talk.aBeats(2, 27, 3'000, 3'000);
    talk.aJoins(3, kAllThree, 3'010);
    EXPECT_THAT(rebalancesOf(talk.timeline(), 2'600), ElementsAre("classic migration 3000-3016 t-2:b>a"));
}

TEST(WireMigration, TheLastMemberOfTheNewProtocolMayFallSilent) {
    Conversation talk;
    talk.beginClassic();
    talk.upgrade(2'010);
    for (std::int64_t ms = 3'000; ms < 48'000; ms += 3'000) {
        talk.aBeats(2, 0, ms, ms + 1);
    }
    talk.aBeats(2, 27, 48'000, 48'001);
    talk.aJoins(3, kAllThree, 48'010);
    const GroupTimeline timeline = talk.timeline();
    EXPECT_THAT(rebalancesOf(timeline, 2'600),
                ElementsAre("consumer sessionTimeout 48001-48010 t-2:b>-", "classic migration 48010-48016 t-2:b>a"));
    EXPECT_EQ(timeline.rebalances().back().mode, "eager");
}

// b dies, and its coordinator has missed it before anything on the wire tells.
TEST(WireMigration, ALeaderThatIsToldTheMembersIsOfAClassicGroup) {
    Conversation talk;
    talk.bSends(0, Conversation::given("0,1,2"), 1'000, 1'001);
    talk.aJoins(1, kAllThree, 9'000, fmt::format(R"({{"memberId":"a","metadata":"{}"}})", kWantsT));
    talk.aBeats(1, 0, 9'500, 9'501);
    const GroupTimeline timeline = talk.timeline();
    EXPECT_EQ(timeline.type(), GroupType::Classic);
    EXPECT_EQ(timeline.lanes().states.back().state, "Stable");
    EXPECT_THAT(rebalancesOf(timeline, 9'001), ElementsAre(::testing::StartsWith("classic migration 9002-9006")));
}

// As with group.consumer.migration.policy=upgrade.
TEST(WireMigration, AGroupOfClassicMembersAloneIsWhatItsDescriptionSays) {
    stories::GroupStory polled(GroupType::Consumer, EventSource::Describe);
    polled.at(1'000).group("Stable", 2, 2).member(stories::has("a", 2, {})).roster({"a"});
    Conversation talk;
    talk.aBeats(2, 27, 2'000, 2'001);
    talk.aJoins(3, kAllThree, 2'010);
    EXPECT_EQ(talk.timeline(polled.events()).type(), GroupType::Consumer);
}

// As with group.consumer.migration.policy=disabled.
TEST(WireMigration, AJoinThatIsRefusedIsNone) {
    Conversation talk;
    talk.beginClassic();
    talk.bSends(0, R"("errorCode":69)", 2'000, 2'010);
    const GroupTimeline timeline = talk.timeline();
    EXPECT_EQ(timeline.type(), GroupType::Classic);
    EXPECT_THAT(rebalancesOf(timeline, 2'000), IsEmpty());
}

TEST(WireMigration, AGroupThatIsMixedWhenTheCaptureBeginsDoesNotMigrate) {
    Conversation talk;
    talk.aBeats(2, 0, 1'000, 1'001);
    talk.bSends(2, R"("memberId":"b","memberEpoch":2)", 1'200, 1'201);
    talk.aBeats(2, 0, 1'500, 1'501);
    const GroupTimeline timeline = talk.timeline();
    EXPECT_EQ(timeline.type(), GroupType::Consumer);
    EXPECT_THAT(rebalancesOf(timeline, 0), IsEmpty());
}

}  // namespace
}  // namespace brokerscope
