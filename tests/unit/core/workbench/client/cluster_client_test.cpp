#include "core/workbench/client/cluster_client.h"

#include "core/exchange/brokers/node_values.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/config_resources.h"
#include "core/schema/definitions/error_codes.h"
#include "core/workbench/preview/write_gate.h"
#include "tests/unit/core/workbench/client/simulated_cluster.h"

#include <fmt/ranges.h>
#include <future>
#include <gmock/gmock.h>
#include <random>

namespace brokerscope {
namespace {

using testing::SimulatedCluster;
using ClusterEdit = std::function<void(SimulatedCluster::State&)>;

struct ClientScene {
    explicit ClientScene(const ClusterEdit& edit = {}, int brokers = 3) : cluster(brokers) {
        if (edit) {
            cluster.change(edit);
        }
        view = awaitResult(workbench.connectToCluster(cluster.settings())).value();
        cluster.change([](SimulatedCluster::State& state) { state.requests.clear(); });
    }
    ClusterClient client(const ReadOptions& options = {}) { return ClusterClient(workbench, options); }
    int requests(const std::string& api) const { return cluster.state().requests[api]; }
    // Without those that open a connection.
    int reads() const {
        int count = 0;
        for (const auto& [api, ofApi] : cluster.state().requests) {
            count += api == "ApiVersions" || api == "DescribeCluster" ? 0 : ofApi;
        }
        return count;
    }
    WritePreview preview(std::string_view api, int version, const std::string& body) {
        int key = 0;
        while (SchemaRegistry::embedded().api(key)->name != api) {
            ++key;
        }
        std::vector<PlannedRequest> planned(1);
        planned[0].request.apiKey = static_cast<std::int16_t>(key);
        planned[0].request.version = version;
        planned[0].request.body = JsonBody{body};
        return reviewWrites({&workbench, workbench.settings(), view}, plannedList(std::move(planned)),
                            ReviewDepth::Effects)
            .value()
            .at(0);
    }

    SimulatedCluster cluster;
    Workbench workbench;
    ClusterView view;
};

// The values or errors, separated by commas.
template <typename Value, typename Show>
std::string shownResults(const std::vector<ReadResult<Value>>& results, Show show) {
    std::vector<std::string> texts;
    texts.reserve(results.size());
    for (const ReadResult<Value>& result : results) {
        texts.push_back(result ? fmt::format("{}", std::invoke(show, *result)) : result.error().text());
    }
    return fmt::format("{}", fmt::join(texts, ","));
}

const std::vector<PartitionKey> kReadPartitions{{"t0", 0}, {"t0", 1}, {"t0", 2}, {"t3", 1}};
const std::vector<std::string> kReadGroups{"g0", "g1", "g2"};

std::string logEndsOf(const ClusterClient& client) {
    return shownResults(client.offsets(kReadPartitions, kLatestOffset).wait(), &TimedOffset::offset);
}

std::string positionsOf(const ClusterClient& client, bool isShare = false) {
    return shownResults(client.committedOffsets(kReadGroups, isShare).wait(),
                        [](const GroupOffsets& group) { return group.partitions.at(0).position(); });
}

template <typename Value>
std::string sizesOf(const PendingRead<Value>& read) {
    return shownResults(read.wait(), [](const Value& value) { return value.size(); });
}

std::string textsAt(const PendingRead<NodeRef>& read, std::string_view path) {
    return shownResults(read.wait(), [path](const NodeRef& node) { return node.find(path).value().text(); });
}

std::string leadersOf(const PendingRead<SendResult>& quorum) {
    return shownResults(quorum.wait(), [](const SendResult& sent) {
        return bodyOf(sent.response).find("topics[0].partitions[0].leaderId").value().node().integer;
    });
}

struct TypedRead {
    std::string api;  // that gets the fault
    std::string expected;
    std::function<std::string(const ClusterClient&)> run;
};

using Client = const ClusterClient&;
const std::vector<TypedRead> kTypedReads{
    {"Metadata", "simulated",
     [](Client client) { return shownResults(client.cluster().wait(), &ClusterSnapshot::clusterId); }},
    {"Metadata", "t1,t0",
     [](Client client) {
         return shownResults(client.topics({"t1", "t0"}).wait(), &TopicInfo::name);
     }},
    {"ListOffsets", "100,101,102,101", logEndsOf},
    {"DescribeConfigs", "3,2",
     [](Client client) {
         return textsAt(client.settings({{"3", config_resource::kBroker}, {"2", config_resource::kBroker}}),
                        "configs[0].value");
     }},
    {"DescribeConfigs", "2",
     [](Client client) {
         return shownResults(client.setting({"2", config_resource::kBroker}, "asked.broker").wait(), std::identity());
     }},
    {"DescribeConfigs", "3",
     [](Client client) {
         return textsAt(client.settings({{"t0", config_resource::kTopic}}, 3), "configs[0].value");
     }},
    {"DescribeTransactions", "Ongoing",
     [](Client client) { return textsAt(client.transactions({"g0"}), "transactionState"); }},
    {"DescribeGroups", "Empty,Empty,Empty",
     [](Client client) { return shownResults(client.groups(kReadGroups), &GroupDescription::state); }},
    {"ConsumerGroupDescribe", "Empty,GROUP_ID_NOT_FOUND (69)",
     [](Client client) {
         return shownResults(client.groups({"modern", "none"}), &GroupDescription::state);
     }},
    {"OffsetFetch", "42,42,42", [](Client client) { return positionsOf(client); }},
    {"FindCoordinator", "42,42,42", [](Client client) { return positionsOf(client); }},
    {"DescribeShareGroupOffsets", "42,42,42", [](Client client) { return positionsOf(client, true); }},
    {"DescribeProducers", "t1,t1",
     [](Client client) {
         return textsAt(client.producers({{"t1", 0}, {"t1", 1}}), "topics[0].name");
     }},
    {"DescribeAcls", "1,8",
     [](Client client) {
         return sizesOf(client.acls({{.resourceName = "t2"}, {}}));
     }},
    {"DescribeClientQuotas", "1,0",
     [](Client client) {
         return sizesOf(client.quotas({{{"user", "u0"}}, {{"user", std::nullopt}}}));
     }},
    {"DescribeUserScramCredentials", "1,1",
     [](Client client) {
         return sizesOf(client.scramMechanisms({"a", "a"}));
     }},
    {"ApiVersions", "1", [](Client client) { return sizesOf(client.featureLevels()); }},
    {"ListPartitionReassignments", "t1",
     [](Client client) { return textsAt(client.reassignments(), "topics[0].name"); }},
    {"DescribeQuorum", "2", [](Client client) { return leadersOf(client.quorum()); }},
    {"ListGroups", "1", [](Client client) { return sizesOf(client.listGroups(2)); }},
    {"ListTransactions", "1", [](Client client) { return sizesOf(client.listTransactions(3)); }},
    {"DescribeLogDirs", "/data", [](Client client) { return textsAt(client.logDirs(1), "results[0].logDir"); }},
    {"DescribeQuorum", "2",
     [](Client client) {
         return leadersOf(client.composed({.apiKey = api_key::kDescribeQuorum, .body = kDescribeQuorumJson}));
     }},
};

// Side by side, because each retry pauses.
void forEachTypedRead(const std::function<void(const TypedRead& read, unsigned index)>& check) {
    std::vector<std::future<void>> running;
    for (unsigned index = 0; index < kTypedReads.size(); ++index) {
        running.push_back(std::async(std::launch::async, check, kTypedReads[index], index));
    }
    for (std::future<void>& one : running) {
        one.get();
    }
}

// The seed decides the order of the faults, and where the leaders and coordinators move with each.
TEST(ClusterClient, EveryReadRecoversFromEachRetriableErrorAndAClosedConnection) {
    const unsigned seed = qEnvironmentVariableIntValue("SEED");
    forEachTypedRead([seed](const TypedRead& read, unsigned index) {
        std::vector<std::int16_t> faults{SimulatedCluster::kCloseConnection};
        for (const ErrorCodeInfo& error : SchemaRegistry::embedded().errorCodes()) {
            const bool isMissingTopic = error.code == error_code::kUnknownTopicOrPartition && read.api == "Metadata";
            if (error.retriable && !isMissingTopic) {
                faults.push_back(static_cast<std::int16_t>(error.code));
            }
        }
        EXPECT_GT(faults.size(), 25U);
        std::mt19937 random(seed * 100 + index);
        std::shuffle(faults.begin(), faults.end(), random);
        ClientScene scene;
        for (const std::int16_t fault : faults) {
            scene.cluster.inject(read.api, fault, 1, static_cast<int>(random() % 3));
            EXPECT_EQ(read.run(scene.client()), read.expected) << read.api << ", fault " << fault << ", SEED=" << seed;
            EXPECT_EQ(scene.cluster.state().faults, 0) << read.api;
        }
        for (const auto& exchange : scene.workbench.exchanges()->since({})) {
            EXPECT_TRUE(exchange->internal) << read.api;
        }
    });
}

TEST(ClusterClient, NoReadRepeatsADenial) {
    forEachTypedRead([](const TypedRead& read, unsigned) {
        ClientScene scene;
        scene.cluster.inject(read.api, error_code::kClusterAuthorizationFailed);
        EXPECT_THAT(read.run(scene.client()), ::testing::HasSubstr(read.api + ": CLUSTER_AUTHORIZATION_FAILED"));
    });
}

TEST(ClusterClient, ALastingErrorIsTheResultOfItsItemAlone) {
    ClientScene scene([](auto& state) { state.down = {3}; });
    const auto ends =
        scene.client({.retryPeriod = std::chrono::milliseconds(300)}).offsets(kReadPartitions, kLatestOffset).wait();
    for (std::size_t i = 0; i < ends.size(); ++i) {
        const auto& [topic, index] = kReadPartitions[i];
        if (scene.view.snapshot->topic(topic)->partitions.at(index).leader == 3) {
            ASSERT_FALSE(ends[i]);
            EXPECT_EQ(ends[i].error().brokerId, 3);
            EXPECT_EQ(ends[i].error().code, 0);
        } else {
            EXPECT_EQ(ends[i].value().offset, 100 + index);
        }
    }
}

TEST(ClusterClient, ATaskWaitsOutItsRetryPeriodOnlyOnce) {
    ClientScene scene;
    scene.cluster.inject("ListGroups", error_code::kCoordinatorLoadInProgress, INT32_MAX);
    const ClusterClient client = scene.client({.retryPeriod = std::chrono::milliseconds(300)});
    EXPECT_EQ(client.listGroups(1).waitForOne().error().code, error_code::kCoordinatorLoadInProgress);
    const int attempts = scene.requests("ListGroups");
    EXPECT_EQ(client.listGroups(1).waitForOne().error().code, error_code::kCoordinatorLoadInProgress);
    EXPECT_EQ(scene.requests("ListGroups"), attempts + 1);
}

TEST(ClusterClient, OtherBrokersStandInForTheBootstrapServer) {
    ClientScene scene;
    scene.cluster.change([](auto& state) { state.down = state.fenced = {1}; });
    EXPECT_EQ(logEndsOf(scene.client()), "100,101,102,101");
    EXPECT_EQ(positionsOf(scene.client()), "42,42,42");
}

TEST(ClusterClient, WhatMetadataDoesNotKnowIsAResultAtOnce) {
    ClientScene scene;
    EXPECT_EQ(scene.client().topics({"none"}).waitForOne().error().code, error_code::kUnknownTopicOrPartition);
    EXPECT_EQ(scene.requests("Metadata"), 1);
    for (const auto& end : scene.client().offsets({{"none", 0}, {"t0", 3}}, kLatestOffset).wait()) {
        EXPECT_EQ(end.error().code, error_code::kUnknownTopicOrPartition);
    }
    EXPECT_EQ(scene.reads(), 2);
}

TEST(ClusterClient, FindsATopicThatIsNewerThanTheConnection) {
    ClientScene scene;
    scene.cluster.change([](auto& state) { state.topics = 10; });
    EXPECT_EQ(scene.client().offsets({{"t9", 2}}, kLatestOffset).waitForOne().value().offset, 102);
}

TEST(ClusterClient, NeverLooksUpACoordinatorWhoseTopicThatWouldCreate) {
    for (const int brokers : {1, 3}) {
        for (const bool knowsCluster : {true, false}) {
            ClientScene scene([](auto& state) { state.hasOffsetsTopic = false; }, brokers);
            if (!knowsCluster) {
                scene.workbench.useCluster(scene.cluster.settings());
            }
            EXPECT_THAT(positionsOf(scene.client()), ::testing::HasSubstr("would create __consumer_offsets"));
            EXPECT_EQ(scene.requests("FindCoordinator"), 0);
        }
    }
}

TEST(ClusterClient, OldVersionsGetOneGroupInARequestAndNoTopicNames) {
    ClientScene scene([](auto& state) {
        state.maxVersions = {{"FindCoordinator", 2}, {"OffsetFetch", 5}, {"Metadata", 3}};
    });
    const auto all = scene.client().committedOffsets({"g0", "g1", "g2", "g3", "g4", "g5"}).wait();
    EXPECT_EQ(shownResults(all, &GroupOffsets::group), "g0,g1,g2,g3,g4,g5");
    EXPECT_EQ(scene.requests("OffsetFetch"), 6);
    // An ACL may hide a topic from the list of all.
    EXPECT_EQ(shownResults(scene.client().topics({"t1", "none"}).wait(), &TopicInfo::name),
              "t1,Metadata: the response omits none");
}

TEST(ClusterClient, DoesNotSendWhatTheBrokerDoesNotList) {
    ClientScene scene([](auto& state) { state.maxVersions = {{"DescribeQuorum", -1}, {"ListOffsets", 6}}; });
    EXPECT_EQ(scene.client().quorum().waitForOne().error().code, error_code::kUnsupportedVersion);
    EXPECT_EQ(scene.client().offsets({{"t0", 0}}, kMaxTimestampOffset).waitForOne().error().code,
              error_code::kUnsupportedVersion);
    EXPECT_EQ(scene.requests("DescribeQuorum") + scene.requests("ListOffsets"), 0);
}

TEST(ClusterClient, ACancellationOrAnotherClusterEndsTheRetries) {
    ClientScene scene;
    scene.cluster.inject("ListGroups", error_code::kCoordinatorLoadInProgress, INT32_MAX);
    const std::function<bool()> wasRetried = [&scene] { return scene.requests("ListGroups") >= 2; };
    EXPECT_EQ(scene.client({wasRetried}).listGroups(1).waitForOne().error().error.id, MessageId::Cancelled);

    const SimulatedCluster other;
    const ClusterClient client = scene.client();
    const auto running = client.listGroups(1);
    ASSERT_TRUE(awaitResult(scene.workbench.connectToCluster(other.settings())));
    EXPECT_EQ(running.waitForOne().error().error.id, MessageId::Cancelled);
    EXPECT_EQ(client.listGroups(1).waitForOne().error().error.id, MessageId::Cancelled);
    EXPECT_EQ(other.state().requests["ListGroups"], 0);
}

TEST(ClusterClient, OnlyBackgroundReadsCountAgainstTheBudget) {
    ClientScene scene;
    ASSERT_TRUE(scene.client().quorum().waitForOne());
    EXPECT_EQ(ClusterClient::backgroundBytes(scene.workbench), 0U);
    const auto exchange = scene.client({.isBackground = true}).quorum().waitForOne().value().exchange;
    EXPECT_EQ(ClusterClient::backgroundBytes(scene.workbench), exchange->requestBytes() + exchange->responseBytes());
}

// `pattern` with 0, 1 and so on in place of each #.
std::string numberedList(int count, const char* pattern) {
    QStringList elements;
    for (int i = 0; i < count; ++i) {
        elements.append(QString::fromLatin1(pattern).replace(u'#', QString::number(i)));
    }
    return '[' + elements.join(u',').toStdString() + ']';
}

TEST(LargePreviews, NeedAFewRequestsPerBroker) {
    struct Case {
        const char* api;
        int version;
        std::string body;
        std::size_t effects;
        int maxReads;
    };
    const char* acl = R"({"resourceType":2,"resourceName":"t#","resourcePatternType":3,"principal":"User:u#",)"
                      R"("host":"*","operation":3,"permissionType":3})";
    const char* setting = R"({"resourceType":2,"resourceName":"t#","configs":[{"name":"a","value":"b"}]})";
    const char* quota =
        R"({"entity":[{"entityType":"user","entityName":"u#"}],"ops":[{"key":"producer_byte_rate","value":5}]})";
    const std::vector<Case> cases{
        {"DeleteTopics", 5, R"({"topicNames":)" + numberedList(5000, R"("t#")") + '}', 5000, 1 + 3 * 2},
        {"DeleteGroups", 2, R"({"groupsNames":)" + numberedList(100, R"("g#")") + '}', 200, 2 + 3 * 2},
        {"CreateAcls", 3, R"({"creations":)" + numberedList(500, acl) + '}', 500 - 8, 1},
        {"IncrementalAlterConfigs", 1, R"({"resources":)" + numberedList(500, setting) + '}', 500, 1},
        {"AlterClientQuotas", 1, R"({"entries":)" + numberedList(500, quota) + '}', 500 - 1, 1},
        {"AlterUserScramCredentials", 0, R"({"deletions":)" + numberedList(500, R"({"name":"u#","mechanism":2})") + '}',
         500, 1}};
    ClientScene scene([](auto& state) { state.topics = 5000; });
    ASSERT_TRUE(awaitResult(scene.workbench.brokerVersions()));  // verifying a connection may use Metadata
    for (const Case& one : cases) {
        const int before = scene.reads();
        const WritePreview preview = scene.preview(one.api, one.version, one.body);
        EXPECT_THAT(preview.problems, ::testing::IsEmpty()) << one.api;
        EXPECT_EQ(preview.effects.size(), one.effects) << one.api;
        EXPECT_LE(scene.reads() - before, one.maxReads) << one.api;
    }
}

// With the client's usual retry period, 50 s here, it would look the coordinator up over 60 times.
TEST(LargePreviews, GiveUpEarlyOnABrokerThatIsDownAndListTheRest) {
    ClientScene scene([](auto& state) { state.down = {3}; });
    const WritePreview preview = scene.preview("DeleteGroups", 2, R"({"groupsNames":["g0","g1","g2"]})");
    EXPECT_EQ(preview.problems.size(), 1U);
    EXPECT_EQ(std::ranges::count(preview.effects, EffectValue("42"), &WriteEffect::from), 2);
    EXPECT_EQ(std::ranges::count(preview.effects, EffectValue(kUnknownEffectValue), &WriteEffect::from), 2);
    EXPECT_LT(scene.requests("FindCoordinator"), 30);
}

}  // namespace
}  // namespace brokerscope
