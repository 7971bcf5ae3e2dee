#include "core/base/hex.h"
#include "core/codec/decoder.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/request_frame.h"
#include "core/net/cluster/auto_target.h"
#include "core/net/cluster/bootstrap_flow.h"
#include "core/net/cluster/coordinator_topic_flow.h"
#include "core/net/cluster/fetch_requests.h"
#include "core/net/cluster/lookup_flow.h"
#include "core/value/json_reader.h"
#include "tests/unit/core/net/cluster/malformed_answer.h"
#include "tests/unit/core/net/fetch/scripted_fetch.h"

#include <QCoreApplication>

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

const Endpoint kHome{"home", 9092};

const SchemaRegistry& registry() {
    return SchemaRegistry::embedded();
}

std::shared_ptr<const BrokerVersions> listing(std::vector<AdvertisedApi> apis) {
    auto versions = std::make_shared<BrokerVersions>();
    versions->apis = std::move(apis);
    return versions;
}

TEST(TopicMetadata, AnInternalTopicIsNotNamedWhereThatWouldCreateIt) {
    const auto namesTopic = [](int version, const std::string& topic) {
        const ValueDraft body = topicMetadataBody(registry(), version, {}, {topic}).value();
        const auto frame =
            makeRequestFrame(registry(), {3, static_cast<std::int16_t>(version), "c", nullptr, &body}, {});
        return std::ranges::search(*frame->bytes, topic, {}, {}, [](char c) {
                   return static_cast<std::uint8_t>(c);
               }).size() > 0;
    };
    EXPECT_TRUE(namesTopic(9, "orders"));
    EXPECT_FALSE(namesTopic(9, "__transaction_state"));
    EXPECT_FALSE(namesTopic(4, "__consumer_offsets"));
    EXPECT_TRUE(namesTopic(10, "__consumer_offsets"));
}

// An answer to (key, version): hex after the correlation id.
AnsweredResult answeredWithHex(std::int16_t apiKey, std::int16_t version, std::string_view hex) {
    const ByteBuffer rest = *fromHex(hex);
    ByteBuffer frame{0, 0, 0, static_cast<std::uint8_t>(rest.size() + 4), 0, 0, 0, 1};
    frame.insert(frame.end(), rest.begin(), rest.end());
    auto exchange = std::make_shared<Exchange>();
    exchange->apiKey = apiKey;
    exchange->apiVersion = version;
    exchange->response = std::make_shared<const ByteBuffer>(std::move(frame));
    return exchange;
}

std::unexpected<TransportError> refused() {
    return std::unexpected(
        TransportError{{MessageId::ConnectRefused, {"home:9092", "no"}, std::nullopt, {}}, std::nullopt});
}

// For a flow that wants one thing at a time: each call gives the first of the steps that follow.
template <typename Driven>
class Stepped {
public:
    explicit Stepped(Driven flow) : m_flow(std::move(flow)) {}

    FlowStep start() { return first(m_flow.start(m_nowNs)); }
    FlowStep prepared(const PreparedResult& result) {
        m_versions = result;
        return first(m_flow.prepared(m_broker, result, m_nowNs));
    }
    FlowStep answered(const AnsweredResult& result) { return first(m_flow.answered(m_id, result, m_nowNs)); }
    FlowStep pass(std::int64_t milliseconds) {
        m_nowNs += milliseconds * testing::kMs;
        return first(m_flow.wake(m_nowNs));
    }
    // The pause before a retry, whose connection is still there.
    FlowStep waited() {
        pass(100);
        return prepared(m_versions);
    }
    const auto& outcome() const { return m_flow.outcome(); }

private:
    FlowStep first(FlowSteps steps) {
        if (steps.empty()) {
            return flow_step::Wake{};
        }
        if (const auto* prepare = std::get_if<flow_step::Prepare>(&steps.front())) {
            m_broker = prepare->broker;
        } else if (const auto* ask = std::get_if<flow_step::Ask>(&steps.front())) {
            m_id = ask->id;
        }
        return std::move(steps.front());
    }

    Driven m_flow;
    std::int64_t m_nowNs = 0;
    Endpoint m_broker;
    std::uint64_t m_id = 0;
    PreparedResult m_versions;
};

Stepped<LookupFlow> lookup(RequestTarget target, std::shared_ptr<const ClusterSnapshot> snapshot, bool mayFallBack,
                           bool late) {
    return Stepped(LookupFlow({registry(), {}, {}, kHome}, {std::move(snapshot), mayFallBack, [late] { return late; }},
                              std::move(target)));
}

RequestTarget groupTarget() {
    RequestTarget target;
    target.kind = TargetKind::GroupCoordinator;
    target.key = "g1";
    return target;
}

constexpr std::string_view kNotAvailable = "000f ffffffff 0000 ffffffff";
constexpr std::string_view kBroker2 = "0000 00000002 000162 00002384";

TEST(LookupFlow, RetriesUntilTheCoordinatorIsThere) {
    auto flow = lookup(groupTarget(), nullptr, false, false);
    EXPECT_TRUE(std::holds_alternative<flow_step::Prepare>(flow.start()));
    FlowStep step = flow.prepared(listing({{10, {0, 0}}}));
    ASSERT_TRUE(std::holds_alternative<flow_step::Ask>(step));
    EXPECT_EQ(std::get<flow_step::Ask>(step).version, 0);
    EXPECT_TRUE(std::holds_alternative<flow_step::Wake>(flow.answered(answeredWithHex(10, 0, kNotAvailable))));
    EXPECT_TRUE(std::holds_alternative<flow_step::Ask>(flow.waited()));
    EXPECT_TRUE(
        std::holds_alternative<flow_step::Wake>(flow.answered(answeredWithHex(10, 0, "000e ffffffff 0000 ffffffff"))));
    EXPECT_TRUE(std::holds_alternative<flow_step::Ask>(flow.waited()));
    EXPECT_TRUE(std::holds_alternative<flow_step::Done>(flow.answered(answeredWithHex(10, 0, kBroker2))));
    ASSERT_TRUE(flow.outcome());
    EXPECT_EQ(flow.outcome()->endpoint.toString(), "b:9092");
    EXPECT_EQ(flow.outcome()->sentence, "coordinator of group g1 is broker 2");
}

TEST(LookupFlow, StopsAtTheDeadlineAndNamesTheError) {
    auto flow = lookup(groupTarget(), nullptr, false, true);
    flow.start();
    flow.prepared(listing({{10, {0, 0}}}));
    EXPECT_TRUE(std::holds_alternative<flow_step::Done>(flow.answered(answeredWithHex(10, 0, kNotAvailable))));
    ASSERT_FALSE(flow.outcome());
    EXPECT_EQ(flow.outcome().error().error.id, MessageId::NoBroker);
    EXPECT_NE(flow.outcome().error().text().find("COORDINATOR_NOT_AVAILABLE"), std::string::npos);
}

TEST(LookupFlow, AutomaticTargetsFallBackToAnyBroker) {
    auto flow = lookup(groupTarget(), nullptr, true, false);
    flow.start();
    EXPECT_TRUE(std::holds_alternative<flow_step::Done>(flow.prepared(listing({{60, {0, 1}}}))));
    ASSERT_TRUE(flow.outcome());
    EXPECT_EQ(flow.outcome()->endpoint, kHome);
    EXPECT_NE(flow.outcome()->sentence.find("any broker"), std::string::npos);
}

TEST(LookupFlow, AnAnswerWithoutCoordinatorsNamesNone) {
    auto flow = lookup(groupTarget(), nullptr, false, false);
    flow.start();
    flow.prepared(listing({{10, {0, 4}}}));
    EXPECT_TRUE(std::holds_alternative<flow_step::Done>(flow.answered(answeredWithHex(10, 4, "00 00000000 01 00"))));
    ASSERT_FALSE(flow.outcome());
    EXPECT_EQ(flow.outcome().error().error.id, MessageId::NoBroker);
    EXPECT_THAT(flow.outcome().error().text(), ::testing::HasSubstr("returned no coordinator"));
}

// A broker that is asked for a coordinator makes the topic behind it.
TEST(CoordinatorTopicFlow, RefusesALookUpThatWouldMakeAnInternalTopic) {
    const auto outcome = [](const std::string& topic, int describeError, bool isReadOnly = false) {
        const CoordinatorFacts* groups = registry().overlays().coordinator(RouteTarget::GroupCoordinator);
        Stepped flow(CoordinatorTopicFlow({registry(), {}, {}, kHome}, {groups, {"g1"}}, isReadOnly));
        const auto versions = listing({{3, {0, 12}}, {15, {0, 5}}});
        flow.start();
        flow.prepared(versions);
        const std::string metadata = R"({"brokers":[{"nodeId":1,"host":"a","port":1}],"topics":[{"name":")" + topic +
                                     R"(","partitions":[{"leaderId":1}]}]})";
        if (!std::holds_alternative<flow_step::Done>(flow.answered(testing::answerOf(3, 12, metadata)))) {
            flow.prepared(versions);
            const std::string described = fmt::format(R"({{"groups":[{{"errorCode":{}}}]}})", describeError);
            EXPECT_TRUE(std::holds_alternative<flow_step::Done>(flow.answered(testing::answerOf(15, 5, described))));
        }
        return flow.outcome();
    };
    EXPECT_TRUE(outcome("__consumer_offsets", 16));
    EXPECT_TRUE(outcome("__transaction_state", 0)) << "a broker coordinates the group, so the topic is hidden";
    const Result<void> refusal = outcome("__transaction_state", 16);
    ASSERT_FALSE(refusal);
    EXPECT_EQ(refusal.error().text(), "FindCoordinator would create __consumer_offsets: confirmation required");
    EXPECT_EQ(outcome("orders", 16, true).error().id, MessageId::ReadOnlyRefused);
}

TEST(LookupFlow, ShareAndTransactionCoordinatorsHaveKeyTypesOfTheirOwn) {
    for (const auto& [kind, keyType] :
         {std::pair{TargetKind::GroupCoordinator, 0}, std::pair{TargetKind::TransactionCoordinator, 1},
          std::pair{TargetKind::ShareCoordinator, 2}}) {
        RequestTarget target = groupTarget();
        target.kind = kind;
        auto flow = lookup(target, nullptr, false, false);
        flow.start();
        FlowStep step = flow.prepared(listing({{10, {0, 6}}}));
        ASSERT_TRUE(std::holds_alternative<flow_step::Ask>(step));
        const ValueDraft& body = std::get<flow_step::Ask>(step).body;
        EXPECT_EQ(std::get<std::int64_t>(body.root.fields[body.root.spec->find("KeyType")->index]), keyType);
    }
}

TEST(LookupFlow, ABrokerThatHasJustJoinedIsAskedFor) {
    const auto outcomeFor = [](std::int32_t id) {
        auto snapshot = std::make_shared<ClusterSnapshot>();
        snapshot->brokers = {{1, {"a", 1}, {}, false}};
        RequestTarget target;
        target.kind = TargetKind::Broker;
        target.brokerId = id;
        auto flow = lookup(target, std::move(snapshot), false, false);
        EXPECT_TRUE(std::holds_alternative<flow_step::Prepare>(flow.start()));
        EXPECT_TRUE(std::holds_alternative<flow_step::Ask>(flow.prepared(listing({{3, {0, 0}}}))));
        flow.answered(answeredWithHex(3, 0, "00000002 00000001 000161 00000001 00000007 000168 00002384 00000000"));
        return flow.outcome();
    };
    EXPECT_EQ(outcomeFor(7).value().endpoint.toString(), "h:9092");
    EXPECT_THAT(outcomeFor(8).error().text(), ::testing::HasSubstr("the metadata lists 1, 7"));
}

TEST(LookupFlow, KnownLeadersAndBrokersNeedNoQuestion) {
    auto snapshot = std::make_shared<ClusterSnapshot>();
    snapshot->brokers = {{1, {"a", 1}, {}, false}, {2, {"b", 2}, {}, false}};
    snapshot->controllerId = 2;
    snapshot->topics = {{"orders", {}, false, 0, {{0, 1, 0, {}, {}, 0}, {1, 2, 0, {}, {}, 0}}}};
    RequestTarget target;
    target.kind = TargetKind::PartitionLeader;
    target.topic = "orders";
    target.partition = 1;
    auto leader = lookup(target, snapshot, false, false);
    EXPECT_TRUE(std::holds_alternative<flow_step::Done>(leader.start()));
    EXPECT_EQ(leader.outcome()->endpoint.toString(), "b:2");
    // A topic that the request names by its id has a name for people.
    const Uuid id = *Uuid::fromString("6kySFknNRdG0J1E9XdO4sA");
    snapshot->topics.front().id = id;
    target.topic = id.toString();
    auto byId = lookup(target, snapshot, false, false);
    byId.start();
    EXPECT_EQ(byId.outcome()->sentence, "leader of orders-1 is broker 2");
    auto controller = lookup(*RequestTarget::parse("controller"), snapshot, false, false);
    controller.start();
    EXPECT_EQ(controller.outcome()->brokerId, 2);
}

TEST(LookupFlow, AsksNobodyForTheTopicWhoseIdIsZero) {
    RequestTarget target;
    target.kind = TargetKind::PartitionLeader;
    target.topic = Uuid().toString();
    auto flow = lookup(target, nullptr, false, false);
    EXPECT_TRUE(std::holds_alternative<flow_step::Done>(flow.start()));
    EXPECT_FALSE(flow.outcome());
}

TEST(LookupFlow, SaysWhyALeaderCannotBeAskedFor) {
    RequestTarget target;
    target.kind = TargetKind::PartitionLeader;
    target.topic = "orders";
    auto unserved = lookup(target, nullptr, false, false);
    unserved.start();
    unserved.prepared(listing({{10, {0, 6}}}));
    ASSERT_FALSE(unserved.outcome());
    EXPECT_NE(unserved.outcome().error().text().find("Metadata is not supported by the broker"), std::string::npos);
    target.topic = "6kySFknNRdG0J1E9XdO4sA";
    auto byId = lookup(target, nullptr, false, false);
    byId.start();
    byId.prepared(listing({{3, {0, 11}}}));
    ASSERT_FALSE(byId.outcome());
    EXPECT_NE(byId.outcome().error().text().find("by topic id requires Metadata v12+; the highest available is v11"),
              std::string::npos)
        << byId.outcome().error().text();
}

TEST(BootstrapFlow, TriesTheAddressesInTurn) {
    Stepped flow(BootstrapFlow(registry(), {}, {}, {{"down", 1}, {"silent", 2}, kHome}));
    EXPECT_EQ(std::get<flow_step::Prepare>(flow.start()).broker.host, "down");
    EXPECT_EQ(std::get<flow_step::Prepare>(flow.prepared(refused())).broker.host, "silent");
    EXPECT_TRUE(std::holds_alternative<flow_step::Ask>(flow.prepared(listing({{3, {0, 0}}}))));
    EXPECT_EQ(std::get<flow_step::Prepare>(flow.answered(refused())).broker, kHome);
    EXPECT_TRUE(std::holds_alternative<flow_step::Ask>(flow.prepared(listing({{3, {0, 0}}}))));
    EXPECT_TRUE(std::holds_alternative<flow_step::Done>(
        flow.answered(answeredWithHex(3, 0, "00000001 00000007 000168 00002384 00000000"))));
    ASSERT_TRUE(flow.outcome());
    EXPECT_EQ(flow.outcome()->snapshot.answeredBy, kHome);
    EXPECT_EQ(flow.outcome()->snapshot.brokers.at(0).endpoint.toString(), "h:9092");
    ASSERT_EQ(flow.outcome()->unusable.size(), 2U);
    EXPECT_EQ(flow.outcome()->unusable[1].address.toString(), "silent:2");
}

TEST(BootstrapFlow, AnAddressThatHangsIsPutOffOnce) {
    Stepped flow(BootstrapFlow(registry(), {}, {}, {{"silent", 1}, {"down", 2}}));
    flow.start();
    EXPECT_TRUE(std::holds_alternative<flow_step::Wake>(flow.pass(1999)));
    EXPECT_EQ(std::get<flow_step::Prepare>(flow.pass(1)).broker.host, "down");
    EXPECT_EQ(std::get<flow_step::Prepare>(flow.prepared(refused())).broker.host, "silent");
    EXPECT_TRUE(std::holds_alternative<flow_step::Wake>(flow.pass(2000)));
    EXPECT_TRUE(std::holds_alternative<flow_step::Ask>(flow.prepared(listing({{3, {0, 0}}}))));
}

// Half of a list would be taken for the whole one.
TEST(BootstrapFlow, MetadataThatALimitCutsIsNone) {
    Limits limits;
    limits.nodes = 4;
    Stepped flow(BootstrapFlow(registry(), {}, limits, {kHome}));
    flow.start();
    flow.prepared(listing({{3, {0, 0}}}));
    flow.answered(answeredWithHex(3, 0, "00000001 00000007 000168 00002384 00000000"));
    ASSERT_FALSE(flow.outcome());
    EXPECT_EQ(flow.outcome().error().error.id, MessageId::AnswerMalformed);
    EXPECT_THAT(flow.outcome().error().text(), ::testing::HasSubstr("the \"nodes\" limit"));
}

TEST(BootstrapFlow, EveryAddressThatIsDownIsToldWithItsReason) {
    Stepped flow(BootstrapFlow(registry(), {}, {}, {{"a", 1}, {"b", 2}}));
    flow.start();
    flow.prepared(refused());
    EXPECT_TRUE(std::holds_alternative<flow_step::Done>(flow.prepared(std::unexpected(
        TransportError{{MessageId::HostUnknown, {"b", "no such host"}, std::nullopt, {}}, std::nullopt}))));
    ASSERT_FALSE(flow.outcome());
    EXPECT_EQ(flow.outcome().error().error.id, MessageId::NoBroker);
    EXPECT_EQ(flow.outcome().error().text(), "no broker found for the cluster (a:1: cannot connect to home:9092: no; "
                                             "b:2: cannot resolve host b: no such host)");
}

TEST(BootstrapFlow, APeerWithoutAVersionOfMetadataThatIsKnownIsSaidToHaveNone) {
    Stepped flow(BootstrapFlow(registry(), {}, {}, {{"a", 1}}));
    flow.start();
    EXPECT_TRUE(std::holds_alternative<flow_step::Done>(flow.prepared(listing({{3, {90, 99}}}))));
    ASSERT_FALSE(flow.outcome());
    EXPECT_EQ(flow.outcome().error().text(), "client and broker have no common version of Metadata");
}

TEST(BootstrapFlow, OfAChosenReleaseTheVersionsAreThose) {
    Stepped flow(BootstrapFlow(registry(), {"3.9.2", false}, {}, {kHome}));
    flow.start();
    FlowStep step = flow.prepared(listing({{3, {0, 13}}}));
    ASSERT_TRUE(std::holds_alternative<flow_step::Ask>(step));
    EXPECT_EQ(std::get<flow_step::Ask>(step).version, 12);
}

TEST(LookupFlow, APortThatIsNoneIsNotAnother) {
    auto flow = lookup(groupTarget(), nullptr, false, false);
    flow.start();
    flow.prepared(listing({{10, {0, 0}}}));
    flow.answered(answeredWithHex(10, 0, "0000 00000002 000162 00012384"));
    ASSERT_TRUE(flow.outcome());
    EXPECT_EQ(flow.outcome()->endpoint.port, 0);
}

TEST(BootstrapFlow, OneAddressThatIsDownGivesItsReason) {
    Stepped flow(BootstrapFlow(registry(), {}, {}, {kHome}));
    flow.start();
    EXPECT_TRUE(std::holds_alternative<flow_step::Done>(flow.prepared(refused())));
    EXPECT_EQ(flow.outcome().error().error.id, MessageId::ConnectRefused);
}

TEST(BootstrapFlow, ControllerListenersAreAskedForTheirControllers) {
    Stepped flow(BootstrapFlow(registry(), {}, {}, {kHome}));
    flow.start();
    FlowStep step = flow.prepared(listing({{60, {0, 1}}}));
    ASSERT_TRUE(std::holds_alternative<flow_step::Ask>(step));
    const auto& ask = std::get<flow_step::Ask>(step);
    EXPECT_EQ(ask.apiKey, 60);
    EXPECT_EQ(ask.version, 1);
    EXPECT_EQ(std::get<std::int64_t>(ask.body.root.fields[ask.body.root.spec->find("EndpointType")->index]), 2);
}

// What does not decode says nothing: neither that there is a cluster of no brokers, nor one without coordinators.
TEST(BootstrapFlow, AnAnswerThatDoesNotDecodeIsNoCluster) {
    Stepped flow(BootstrapFlow(registry(), {}, {}, {{"odd", 1}, kHome}));
    flow.start();
    flow.prepared(listing({{3, {0, 0}}}));
    const auto good = answeredWithHex(3, 0, "00000001 00000007 000168 00002384 00000000");
    FlowStep step = flow.answered(testing::cutOff(**good));
    ASSERT_TRUE(std::holds_alternative<flow_step::Prepare>(step));
    EXPECT_EQ(std::get<flow_step::Prepare>(step).broker, kHome);
    EXPECT_EQ(flow.outcome().error().error.id, MessageId::AnswerMalformed);
    flow.prepared(listing({{3, {0, 0}}}));
    flow.answered(good);
    ASSERT_TRUE(flow.outcome());
    EXPECT_EQ(flow.outcome()->snapshot.answeredBy, kHome);
}

TEST(LookupFlow, AnAnswerThatDoesNotDecodeIsAFailure) {
    auto flow = lookup(groupTarget(), nullptr, true, false);
    flow.start();
    flow.prepared(listing({{10, {0, 0}}}));
    EXPECT_TRUE(
        std::holds_alternative<flow_step::Done>(flow.answered(testing::cutOff(**answeredWithHex(10, 0, kBroker2)))));
    ASSERT_FALSE(flow.outcome());
    EXPECT_EQ(flow.outcome().error().error.id, MessageId::AnswerMalformed);
    EXPECT_NE(flow.outcome().error().text().find(": byte 17, port: needs 4 bytes, 3 left"), std::string::npos)
        << flow.outcome().error().text();
}

// Below v4 naming a topic creates it where brokers may: there all topics are asked for.
TEST(LookupFlow, LookingForALeaderCreatesNoTopic) {
    RequestTarget target;
    target.kind = TargetKind::PartitionLeader;
    target.topic = "orders";
    for (const std::int16_t version : {std::int16_t{0}, std::int16_t{3}, std::int16_t{4}}) {
        auto flow = lookup(target, nullptr, false, false);
        flow.start();
        FlowStep step = flow.prepared(listing({{3, {0, version}}}));
        ASSERT_TRUE(std::holds_alternative<flow_step::Ask>(step));
        const ValueDraft& body = std::get<flow_step::Ask>(step).body;
        const DraftValue& topics = body.root.fields[body.root.spec->find("Topics")->index];
        const auto* const named = std::get_if<std::unique_ptr<DraftArray>>(&topics);
        EXPECT_EQ(named != nullptr && !(*named)->elements.empty(), version >= 4) << version;
    }
}

struct Routed {
    int apiKey;
    int version;
    const char* json;
    const char* target;
};

class AutoTargetTest : public ::testing::TestWithParam<Routed> {};

TEST_P(AutoTargetTest, ReadsTheRequestsOwnFields) {
    const auto layout = registry().request(GetParam().apiKey, GetParam().version);
    ASSERT_TRUE(layout);
    const auto draft = draftFromJson((*layout)->spec, GetParam().json);
    ASSERT_TRUE(draft) << draft.error().text();
    const auto frame =
        makeRequestFrame(registry(), {static_cast<std::int16_t>(GetParam().apiKey),
                                      static_cast<std::int16_t>(GetParam().version), "c", nullptr, &draft->draft});
    ASSERT_TRUE(frame);
    const NodeRef body = bodyOf(decodeRequestFrame(registry(), frame->bytes));
    EXPECT_EQ(autoTarget(registry(), GetParam().apiKey, GetParam().version, body).describe(), GetParam().target);
}

INSTANTIATE_TEST_SUITE_P(
    Routes, AutoTargetTest,
    ::testing::Values(
        Routed{3, 12, R"({"topics":null})", "any broker"}, Routed{19, 7, "{}", "controller"},
        Routed{12, 4, R"({"groupId":"g1"})", "coordinator of group g1"},
        Routed{9, 8, R"({"groups":[{"groupId":"g2"}]})", "coordinator of group g2"},
        Routed{22, 4, R"({"transactionalId":null})", "any broker"},
        Routed{22, 4, R"({"transactionalId":"tx"})", "coordinator of transaction tx"},
        Routed{1, 12, R"({"topics":[{"topic":"orders","partitions":[{"partition":3}]}]})", "leader of orders-3"},
        Routed{84, 0,
               R"({"groupId":"s","topics":[{"topicId":"6kySFknNRdG0J1E9XdO4sA","partitions":[{"partition":2}]}]})",
               "coordinator of share partition s:6kySFknNRdG0J1E9XdO4sA:2"},
        Routed{32, 4, R"({"resources":[{"resourceType":4,"resourceName":"7"}]})", "broker 7"},
        Routed{32, 4, R"({"resources":[{"resourceType":2,"resourceName":"7"}]})", "any broker"}));

TEST(RequestTarget, ReadsTheWordsOfTheCommandLine) {
    EXPECT_EQ(RequestTarget::parse("auto")->kind, TargetKind::Auto);
    EXPECT_EQ(RequestTarget::parse("12")->brokerId, 12);
    EXPECT_EQ(RequestTarget::parse("h:1")->address, (Endpoint{"h", 1}));
    EXPECT_FALSE(RequestTarget::parse("-1"));
    EXPECT_FALSE(RequestTarget::parse("leader"));
}

}  // namespace
}  // namespace brokerscope
