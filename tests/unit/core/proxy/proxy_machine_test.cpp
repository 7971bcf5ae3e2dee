#include "core/proxy/proxy_machine.h"

#include "core/base/hex.h"
#include "core/codec/decoder.h"
#include "core/codec/encoder.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/request_frame.h"
#include "core/proxy/error_response.h"
#include "core/schema/definitions/api_keys.h"
#include "core/value/json_reader.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace brokerscope {
namespace {

using namespace api_key;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using Frames = std::vector<ByteBuffer>;

const SchemaRegistry& schemas() {
    return SchemaRegistry::embedded();
}

ByteBuffer frameOf(const std::shared_ptr<const MessageLayout>& header, const std::string& headerJson,
                   const std::shared_ptr<const MessageLayout>& body, std::string_view json) {
    return *encodeFrame(header, draftFromJson(header->spec, headerJson).value().draft, body,
                        draftFromJson(body->spec, json).value().draft)
                ->bytes;
}

ByteBuffer requestOf(int key, int version, int id, std::string_view json = "{}") {
    return frameOf(*schemas().requestHeader(*schemas().requestHeaderVersion(key, version)),
                   fmt::format(R"({{"requestApiKey":{},"requestApiVersion":{},"correlationId":{},"clientId":"c"}})",
                               key, version, id),
                   *schemas().request(key, version), json);
}

ByteBuffer responseOf(int key, int version, int id, std::string_view json = "{}") {
    return frameOf(*schemas().responseHeader(*schemas().responseHeaderVersion(key, version)),
                   fmt::format(R"({{"correlationId":{}}})", id), *schemas().response(key, version), json);
}

constexpr std::string_view kProduceBody =
    R"({"acks":1,"topicData":[{"name":"t","partitionData":[{"index":4},{"index":7}]}]})";

class ProxiedConnection : public ::testing::Test {
protected:
    void useRules(std::string_view text) {
        m_policy.faults().setRules(parseFaultRules(text, schemas()).value(), m_now.steadyNs);
    }

    Frames fromClient(const Frames& frames) {
        for (const ByteBuffer& frame : frames) {
            m_machine.fromClient(frame, m_now);
        }
        Frames forwarded;
        while (const FrameBytes frame = m_machine.takeForBroker(m_now)) {
            forwarded.push_back(*frame);
        }
        return forwarded;
    }

    Frames fromBroker(const Frames& frames) {
        for (const ByteBuffer& frame : frames) {
            m_machine.fromBroker(frame, m_now);
        }
        Frames forwarded;
        while (const FrameBytes frame = m_machine.takeForClient(m_now)) {
            forwarded.push_back(*frame);
        }
        return forwarded;
    }

    // What the client gets when the broker responds with `json`.
    Frames roundTrip(int key, int version, std::string_view json) {
        fromClient({requestOf(key, version, 1, key == kProduce ? R"({"acks":1})" : "{}")});
        return fromBroker({responseOf(key, version, 1, json)});
    }

    StreamTime m_now{1'000'000'000, 1};
    std::vector<std::string> m_notices;
    std::vector<Exchange> m_published;
    ProxyPolicy m_policy{schemas(),
                         {{},
                          {},
                          false,
                          [](const Endpoint&, std::int32_t id) {
                              return Endpoint{"proxy", static_cast<std::uint16_t>(100 + id)};
                          },
                          [this](ProxyNotice notice) { m_notices.push_back(std::move(notice.text)); }}};
    ProxyMachine m_machine{m_policy, {}, [this](Exchange exchange) { m_published.push_back(std::move(exchange)); }};
};

TEST_F(ProxiedConnection, ARuleFindsItsPartitionsInOneResponseOrInSeveral) {
    const auto body = [](std::string_view partitions) {
        return fmt::format(R"({{"responses":[{{"name":"t","partitionResponses":[{}]}}]}})", partitions);
    };
    const auto expectChange = [&](std::string_view before, std::string_view after, std::uint64_t hits) {
        EXPECT_THAT(roundTrip(kProduce, 9, body(before)), ElementsAre(responseOf(kProduce, 9, 1, body(after))))
            << before;
        EXPECT_THAT(m_policy.faults().hits(), ElementsAre(hits)) << before;
    };
    const std::string set = R"(set response.responses[name:"t"].partitionResponses)";
    useRules(fmt::format(
        "=> {0}[index:0].errorCode=6 and {0}[index:1].errorCode=7 and {0}[index:0].baseOffset=9 count=2", set));
    expectChange(R"({"index":1})", R"({"index":1,"errorCode":7})", 0);
    expectChange(R"({"index":1})", R"({"index":1})", 0);
    expectChange(R"({"index":0})", R"({"index":0,"errorCode":6,"baseOffset":9})", 1);
    expectChange(R"({"index":1},{"index":0})", R"({"index":1,"errorCode":7},{"index":0,"errorCode":6,"baseOffset":9})",
                 2);
    EXPECT_EQ(m_published.back().notes.size(), 1U);
    expectChange(R"({"index":1},{"index":0})", R"({"index":1},{"index":0})", 2);

    // The second action means the partition that the first one has renumbered.
    useRules(fmt::format("=> {0}[index:0].index=1 and {0}[index:1].errorCode=7", set));
    expectChange(R"({"index":1})", R"({"index":1})", 0);
    expectChange(R"({"index":0})", R"({"index":1,"errorCode":7})", 1);
}

TEST_F(ProxiedConnection, EveryBrokerAddressIsRewrittenAndNothingElse) {
    const auto expectRewritten = [this](int key, int first, const std::string& pattern) {
        for (int version = first; version <= schemas().api(key)->response.max; ++version) {
            const std::string original = fmt::format(fmt::runtime(pattern), R"("host":"broker-2.example","port":9092)");
            EXPECT_THAT(roundTrip(key, version, original),
                        ElementsAre(responseOf(key, version, 1,
                                               fmt::format(fmt::runtime(pattern), R"("host":"proxy","port":102)"))))
                << key << " v" << version;
            EXPECT_EQ(*m_published.back().response, responseOf(key, version, 1, original));
        }
    };
    expectRewritten(kMetadata, 0, R"({{"brokers":[{{"nodeId":2,{}}}],"topics":[{{"name":"t"}}]}})");
    expectRewritten(kFindCoordinator, 4, R"({{"coordinators":[{{"nodeId":2,{}}},{{"errorCode":15,"port":-1}}]}})");
    expectRewritten(kDescribeCluster, 0, R"({{"brokers":[{{"brokerId":2,{}}}]}})");
    const std::string endpoints = R"({{"nodeEndpoints":[{{"nodeId":2,{}}}],"_unknownTags":[{{"tag":99,"hex":"01"}}]}})";
    expectRewritten(kProduce, 10, endpoints);
    expectRewritten(kFetch, 16, endpoints);
    expectRewritten(kShareFetch, 1, endpoints);
    EXPECT_THAT(roundTrip(kFindCoordinator, 2, R"({"nodeId":2,"host":"b","port":1})"),
                ElementsAre(responseOf(kFindCoordinator, 2, 1, R"({"nodeId":2,"host":"proxy","port":102})")));
    EXPECT_THAT(m_notices, IsEmpty());
}

TEST_F(ProxiedConnection, OnlyVersionsWithUnknownAddressFieldsAreCapped) {
    const auto versions = [](int metadata) {
        return fmt::format(R"({{"apiKeys":[{{"apiKey":3,"maxVersion":{}}},{{"apiKey":12,"maxVersion":99}}]}})",
                           metadata);
    };
    EXPECT_THAT(roundTrip(kApiVersions, 3, versions(99)),
                ElementsAre(responseOf(kApiVersions, 3, 1, versions(schemas().api(kMetadata)->response.max))));
    EXPECT_THAT(m_notices, ElementsAre(HasSubstr("Metadata is capped")));
}

TEST_F(ProxiedConnection, UnknownAndMalformedBytesPassUnchanged) {
    const Frames requests{*fromHex("00000009 7fff 0000 00000001 ab"), *fromHex("00000009 0003 000c 00000002 ff"),
                          *fromHex("ffffffff 0102"), *fromHex("03")};
    const Frames responses{*fromHex("00000005 00000001 cd"), *fromHex("00000005 00000002 ff"),
                           *fromHex("00000004 00000063"), *fromHex("80000000 05")};
    EXPECT_EQ(fromClient(requests), requests);
    EXPECT_EQ(fromBroker(responses), responses);
    EXPECT_THAT(m_notices, ::testing::Contains(HasSubstr("may bypass the proxy")));
}

TEST_F(ProxiedConnection, AnInjectedErrorKeepsItsPlaceInTheOrder) {
    useRules("api:Produce => error NOT_LEADER_OR_FOLLOWER count=1");
    const Frames requests{requestOf(kHeartbeat, 4, 1), requestOf(kProduce, 9, 2, kProduceBody),
                          requestOf(kProduce, 9, 3, kProduceBody)};
    EXPECT_THAT(fromClient(requests), ElementsAre(requests[0], requests[2]));
    EXPECT_THAT(fromBroker({}), IsEmpty());
    EXPECT_THAT(fromBroker({responseOf(kHeartbeat, 4, 1), responseOf(kProduce, 9, 3)}),
                ElementsAre(responseOf(kHeartbeat, 4, 1),
                            responseOf(kProduce, 9, 2,
                                       R"({"responses":[{"name":"t","partitionResponses":[
                                       {"index":4,"errorCode":6,"baseOffset":-1},
                                       {"index":7,"errorCode":6,"baseOffset":-1}]}]})"),
                            responseOf(kProduce, 9, 3)));
    EXPECT_THAT(m_published[1].notes.at(0).text(), HasSubstr("altered by the proxy: api:Produce => error"));
}

TEST_F(ProxiedConnection, ADelayHoldsUpWhatFollows) {
    useRules("correlationId:1 => delay 5ms");
    const Frames requests{requestOf(kHeartbeat, 4, 1), requestOf(kHeartbeat, 4, 2)};
    EXPECT_THAT(fromClient(requests), IsEmpty());
    EXPECT_EQ(m_machine.nextDueNs(m_now), m_now.steadyNs + 5'000'000);
    m_now.steadyNs += 5'000'000;
    EXPECT_EQ(fromClient({}), requests);
}

TEST_F(ProxiedConnection, NothingFollowsADroppedFrame) {
    useRules("correlationId:3 => drop\ncorrelationId:1 error:NONE => drop response");
    EXPECT_EQ(fromClient({requestOf(kHeartbeat, 4, 1), requestOf(kHeartbeat, 4, 2), requestOf(kHeartbeat, 4, 3),
                          requestOf(kHeartbeat, 4, 4)})
                  .size(),
              2U);
    EXPECT_THAT(fromBroker({responseOf(kHeartbeat, 4, 1), responseOf(kHeartbeat, 4, 2)}), IsEmpty());
    EXPECT_FALSE(m_machine.shouldClose());
    EXPECT_EQ(std::ranges::count(m_published, true, &Exchange::internal), 2) << "the broker's side has the responses";
}

TEST_F(ProxiedConnection, ACountedDropEndsAtTheNextRequest) {
    useRules("=> drop response count=1");
    EXPECT_THAT(roundTrip(kHeartbeat, 4, "{}"), IsEmpty());
    EXPECT_FALSE(m_machine.shouldClose());
    EXPECT_THAT(fromClient({requestOf(kHeartbeat, 4, 2)}), IsEmpty());
    fromBroker({});
    EXPECT_TRUE(m_machine.shouldClose());
}

TEST_F(ProxiedConnection, ATimedDropEndsWithoutTraffic) {
    useRules("=> drop for=1s");
    fromClient({requestOf(kHeartbeat, 4, 1), requestOf(kHeartbeat, 4, 2)});
    for (fromBroker({}); !m_machine.shouldClose() && m_now.steadyNs < 9'000'000'000; fromBroker({})) {
        m_now.steadyNs = m_machine.nextDueNs(m_now).value();
    }
    EXPECT_EQ(m_now.steadyNs, 2'000'000'000);
}

TEST_F(ProxiedConnection, SkippingStartsAfterTheWait) {
    useRules("=> error 16 after=1s skip=2 count=1");
    std::vector<std::size_t> forwarded;
    for (int id = 0; id < 6; ++id, m_now.steadyNs += 500'000'000) {
        forwarded.push_back(fromClient({requestOf(kHeartbeat, 4, id)}).size());
    }
    EXPECT_THAT(forwarded, ElementsAre(1, 1, 1, 1, 0, 1));
}

TEST_F(ProxiedConnection, BandwidthQueuesFramesInBothDirections) {
    useRules("=> bandwidth 1kB/s");
    const ByteBuffer request = requestOf(kHeartbeat, 4, 1);
    const ByteBuffer response = responseOf(kHeartbeat, 4, 1);
    const auto waitMs = [this] {
        const std::int64_t before = std::exchange(m_now.steadyNs, m_machine.nextDueNs(m_now).value());
        return static_cast<std::size_t>((m_now.steadyNs - before) / 1'000'000);
    };
    EXPECT_THAT(fromClient({request, request}), IsEmpty());
    for (int each = 0; each < 2; ++each) {
        EXPECT_EQ(waitMs(), request.size());
        EXPECT_THAT(fromClient({}), ElementsAre(request));
    }
    EXPECT_THAT(fromBroker({response}), IsEmpty());
    EXPECT_EQ(waitMs(), response.size());
}

TEST_F(ProxiedConnection, ASeedRepeatsTheJitter) {
    const auto delays = [this](std::uint64_t seed) {
        useRules("");
        m_policy.faults().setSeed(seed);
        useRules("=> delay 100ms jitter=50ms");
        std::vector<std::int64_t> ms;
        for (int id = 0; id < 50; ++id) {
            fromClient({requestOf(kHeartbeat, 4, id)});
            ms.push_back((m_machine.nextDueNs(m_now).value() - m_now.steadyNs) / 1'000'000);
            m_machine.end({});
        }
        return ms;
    };
    EXPECT_EQ(delays(1), delays(1));
    EXPECT_NE(delays(1), delays(2));
    EXPECT_EQ(std::ranges::min(delays(1)) / 10, 5);
    EXPECT_EQ(std::ranges::max(delays(1)) / 10, 14);
}

TEST_F(ProxiedConnection, RulesSeeThePartitionsOfAFetchSession) {
    fromClient(
        {requestOf(kFetch, 12, 1, R"({"sessionEpoch":0,"topics":[{"topic":"t","partitions":[{"partition":4}]}]})")});
    fromBroker({responseOf(kFetch, 12, 1, R"({"sessionId":9})")});
    const ByteBuffer unchanged = requestOf(kFetch, 12, 2, R"({"sessionId":9,"sessionEpoch":1})");
    useRules("topic:u or partition:5 => close\ntopic:t partition:4 => preset leader-moved count=1\n=> error 70");
    fromClient({unchanged, unchanged});
    EXPECT_THAT(fromBroker({}), ElementsAre(responseOf(kFetch, 12, 2,
                                                       R"({"responses":[{"topic":"t","partitions":[
                {"partitionIndex":4,"errorCode":6,"highWatermark":-1,"records":""}]}]})"),
                                            responseOf(kFetch, 12, 2, R"({"errorCode":70})")));
}

TEST_F(ProxiedConnection, RulesSeeTheSoftwareAndTheGroup) {
    fromClient({requestOf(kApiVersions, 3, 1, R"({"clientSoftwareName":"librdkafka"})")});
    useRules("software~rdkafka group:g => error 16");
    EXPECT_THAT(fromClient({requestOf(kHeartbeat, 4, 2, R"({"groupId":"g"})"),
                            requestOf(kFindCoordinator, 4, 3, R"({"coordinatorKeys":["g"]})")}),
                IsEmpty());
    const Frames others{requestOf(kHeartbeat, 4, 4, R"({"groupId":"h"})"),
                        requestOf(kFindCoordinator, 2, 5, R"({"key":"g","keyType":1})"),
                        requestOf(kProduce, 9, 6, R"({"transactionalId":"g"})")};
    EXPECT_EQ(fromClient(others), others);
}

TEST_F(ProxiedConnection, AnOldBrokerLacksNewApisAndFeatures) {
    useRules("=> preset old-broker");
    EXPECT_THAT(roundTrip(kApiVersions, 3, R"({"apiKeys":[{"apiKey":1,"maxVersion":17},{"apiKey":68},{"apiKey":10000}],
    "finalizedFeaturesEpoch":5,"finalizedFeatures":[{"name":"transaction.version"}]})"),
                ElementsAre(responseOf(kApiVersions, 3, 1, R"({"apiKeys":[{"apiKey":1,"maxVersion":11}]})")));
}

TEST_F(ProxiedConnection, ASetFieldKeepsTheOriginalBytes) {
    useRules("=> set response.errorCode=REBALANCE_IN_PROGRESS for=1s");
    EXPECT_THAT(roundTrip(kHeartbeat, 4, "{}"), ElementsAre(responseOf(kHeartbeat, 4, 1, R"({"errorCode":27})")));
    ASSERT_EQ(m_published.size(), 2U);
    EXPECT_EQ(*m_published[1].response, responseOf(kHeartbeat, 4, 1));
    m_now.steadyNs += 1'000'000'000;
    EXPECT_THAT(roundTrip(kHeartbeat, 4, "{}"), ElementsAre(responseOf(kHeartbeat, 4, 1)));
}

TEST_F(ProxiedConnection, APausedRequestGoesOnAsEdited) {
    useRules("=> pause");
    EXPECT_THAT(fromClient({requestOf(kHeartbeat, 4, 5)}), IsEmpty());
    ASSERT_NE(m_machine.paused(), nullptr);
    m_machine.resume(std::make_shared<const ByteBuffer>(requestOf(kHeartbeat, 4, 0, R"({"groupId":"g"})")));
    EXPECT_THAT(fromClient({}), ElementsAre(requestOf(kHeartbeat, 4, 5, R"({"groupId":"g"})")));
}

TEST_F(ProxiedConnection, ReadOnlyModeForwardsNoWrite) {
    m_policy.setReadOnly(true);
    const auto metadata = [](const char* creates) {
        return requestOf(kMetadata, 12, 2,
                         fmt::format(R"({{"topics":[{{"name":"t"}}],"allowAutoTopicCreation":{}}})", creates));
    };
    EXPECT_THAT(fromClient({requestOf(kProduce, 9, 1, kProduceBody), metadata("true")}),
                ElementsAre(metadata("false")));
    EXPECT_EQ(fromBroker({}).size(), 1U);
    useRules("=> set request.validateOnly=false");
    EXPECT_THAT(fromClient({requestOf(kCreateTopics, 7, 3, R"({"topics":[{"name":"t"}],"validateOnly":true})"),
                            *fromHex("00000008 7fff 0000 00000004"), *fromHex("ffffffff")}),
                IsEmpty());
    EXPECT_TRUE(m_machine.shouldClose());
}

TEST_F(ProxiedConnection, ATokenBeforeTheHandshakesResponseIsASecretToo) {
    const Frames sent{requestOf(kSaslHandshake, 0, 1, R"({"mechanism":"PLAIN"})"), *fromHex("00000004 00750070")};
    const Frames responses{responseOf(kSaslHandshake, 0, 1), *fromHex("00000000")};
    EXPECT_EQ(fromClient(sent), sent);
    EXPECT_EQ(fromBroker(responses), responses);
    ASSERT_EQ(m_published.size(), 2U);
    EXPECT_TRUE(m_published.back().saslMechanism);
    EXPECT_EQ(*m_published.back().request, sent.back());
}

TEST_F(ProxiedConnection, TheBrokersSideHasTheBrokersOwnLatency) {
    useRules("=> pause");
    fromClient({requestOf(kHeartbeat, 4, 1)});
    m_now.steadyNs += 20'000'000;
    m_machine.resume(std::make_shared<const ByteBuffer>(requestOf(kHeartbeat, 4, 1, R"({"groupId":"g"})")));
    fromClient({});
    m_now.steadyNs += 3'000'000;
    fromBroker({responseOf(kHeartbeat, 4, 1)});
    ASSERT_EQ(m_published.size(), 2U);
    EXPECT_DOUBLE_EQ(timingOf(m_published[0].times).totalMs, 23);
    EXPECT_DOUBLE_EQ(timingOf(m_published[1].times).totalMs, 3);
}

TEST_F(ProxiedConnection, AnOpenFetchOfAClientThatExitsIsNoFailure) {
    fromClient({requestOf(kFetch, 12, 1), requestOf(kHeartbeat, 4, 2)});
    m_machine.clientClosed(m_now);
    m_machine.end("the client closed the connection");
    ASSERT_EQ(m_published.size(), 2U);
    EXPECT_FALSE(m_published[0].failure);
    EXPECT_EQ(m_published[0].notes.at(0).text(), "no response: the client closed the connection");
    EXPECT_TRUE(m_published[1].failure);
}

TEST_F(ProxiedConnection, RawSaslTokensPassAndAreMarkedAsSecrets) {
    fromClient({requestOf(kSaslHandshake, 0, 1, R"({"mechanism":"PLAIN"})")});
    fromBroker({responseOf(kSaslHandshake, 0, 1)});
    const Frames token{*fromHex("00000004 00750070")};
    const Frames accepted{*fromHex("00000000")};
    EXPECT_EQ(fromClient(token), token);
    EXPECT_EQ(fromBroker(accepted), accepted);
    EXPECT_EQ(m_published.back().saslMechanism, "PLAIN");
    EXPECT_EQ(roundTrip(kHeartbeat, 4, "{}").size(), 1U);
    EXPECT_EQ(m_published.back().apiKey, kHeartbeat);
}

TEST_F(ProxiedConnection, ASlowSideStopsTheOther) {
    const std::string large = fmt::format(R"({{"authBytes":"{}"}})", std::string(1'600'000, 'A'));
    m_machine.fromClient(requestOf(36, 1, 1, large), m_now);
    EXPECT_FALSE(m_machine.acceptsRequests());
    fromClient({});
    EXPECT_TRUE(m_machine.acceptsRequests());
    m_machine.fromBroker(responseOf(36, 1, 1, large), m_now);
    EXPECT_FALSE(m_machine.acceptsResponses());
    fromBroker({});
    EXPECT_TRUE(m_machine.acceptsResponses());
}

TEST(ErrorResponse, IsValidAtEveryVersionOfTheClientsApis) {
    const std::map<int, std::string_view> bodies{
        {kProduce, kProduceBody},
        {kFetch, R"({"topics":[{"topic":"t","partitions":[{"partition":4}]}]})"},
        {kListOffsets, R"({"topics":[{"name":"t","partitions":[{"partitionIndex":4}]}]})"},
        {kMetadata, R"({"topics":[{"name":"t"}]})"},
        {kOffsetCommit, R"({"topics":[{"name":"t","partitions":[{"partitionIndex":4}]}]})"},
        {kOffsetFetch, R"({"topics":[{"name":"t","partitionIndexes":[4]}],"groups":[{"groupId":"g"}]})"},
        {kFindCoordinator, R"({"coordinatorKeys":["g"]})"},
        {kDescribeGroups, R"({"groups":["g"]})"},
        {kCreateTopics, R"({"topics":[{"name":"t"}]})"},
        {kJoinGroup, "{}"},
        {kSyncGroup, "{}"},
        {kConsumerGroupHeartbeat, "{}"}};
    for (const auto& [key, body] : bodies) {
        for (int version = schemas().api(key)->request.min; version <= schemas().api(key)->request.max; ++version) {
            SCOPED_TRACE(fmt::format("{} v{}", schemas().api(key)->name, version));
            const auto request =
                decodeRequestFrame(schemas(), std::make_shared<const ByteBuffer>(requestOf(key, version, 9, body)));
            const FrameBytes frame = errorResponse(schemas(), {}, *request, 7);
            ASSERT_NE(frame, nullptr);
            const auto response = decodeResponseFrame(schemas(), key, version, frame);
            EXPECT_THAT(response->diagnostics, IsEmpty());
            EXPECT_EQ(summarizeErrors(bodyOf(response)).findings.at(0).code, 7);
        }
    }
}

// Two elements in every list, and a text of its own in every string.
std::string filledJson(const StructLayout& layout, int& count) {
    std::vector<std::string> members;
    for (const FieldLayout& field : layout.fields) {
        const auto value = [&]() -> std::string {
            if (field.structure != nullptr) {
                return filledJson(*field.structure, count);
            }
            return fmt::format(fmt::runtime(field.type == FieldType::String ? R"("name-{}")" : "{}"), ++count % 100);
        };
        const bool isFilled =
            field.structure != nullptr || field.type == FieldType::String || field.type == FieldType::Int32;
        if (isFilled) {
            members.push_back(fmt::format(R"("{}":{})", field.spec->jsonName,
                                          field.isArray ? fmt::format("[{},{}]", value(), value()) : value()));
        }
    }
    return fmt::format("{{{}}}", fmt::join(members, ","));
}

// Of the entries that have an error code, or have such entries below them. Returns the number of error codes.
int expectNamedEntries(const NodeRef& structure) {
    int codes = 0;
    std::vector<NodeRef> keys;
    for (std::size_t at = 0; at < structure.childCount(); ++at) {
        const NodeRef child = structure.child(at);
        if (child.field() != nullptr && child.kind() == NodeKind::Scalar && isErrorCode(*child.field())) {
            ++codes;
        } else if (child.kind() == NodeKind::String && !child.name().ends_with("ErrorMessage") &&
                   child.name() != "Metadata") {
            keys.push_back(child);
        } else {
            codes += expectNamedEntries(child);
        }
    }
    if (structure.elementIndex() >= 0 && !keys.empty() && codes > 0) {
        EXPECT_FALSE(keys.front().content().empty()) << keys.front().path();
    }
    return codes;
}

TEST(ErrorResponse, NamesEveryEntryOfEveryRequest) {
    const std::map<std::string, int> codesByApi{
        {"AlterUserScramCredentials", 4}, {"AlterReplicaLogDirs", 8}, {"AlterClientQuotas", 2}, {"Produce", 4}};
    for (const ApiInfo& api : schemas().apis()) {
        // The results of the first are folders, which a request does not name. Only controllers sent the second.
        const bool isSkipped = api.name == "DescribeLogDirs" || api.name == "LeaderAndIsr";
        for (int version = api.request.min; version <= api.request.max && !isSkipped; ++version) {
            SCOPED_TRACE(fmt::format("{} v{}", api.name, version));
            const auto layout = schemas().request(api.key, version);
            if (!layout || (*layout)->unknownBody) {
                continue;
            }
            int count = 0;
            const auto request =
                decodeRequestFrame(schemas(), std::make_shared<const ByteBuffer>(
                                                  requestOf(api.key, version, 9, filledJson(*(*layout)->root, count))));
            const FrameBytes frame = errorResponse(schemas(), {}, *request, 7);
            ASSERT_NE(frame, nullptr);
            const NodeRef response = bodyOf(decodeResponseFrame(schemas(), api.key, version, frame));
            const int codes = expectNamedEntries(response);
            EXPECT_GE(codes, codesByApi.contains(api.name) ? codesByApi.at(api.name) : 1);
            if (api.name == "AlterClientQuotas") {
                EXPECT_EQ(response.find("entries[1].entity[1].entityName").value().text(),
                          bodyOf(request).find("entries[1].entity[1].entityName").value().text());
            }
        }
    }
}

}  // namespace
}  // namespace brokerscope
