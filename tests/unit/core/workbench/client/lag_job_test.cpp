#include "core/exchange/frame_facts.h"
#include "core/groups/lag/lag_analysis.h"
#include "core/workbench/client/cluster_client.h"
#include "core/workbench/workbench.h"
#include "tests/support/stub_peer.h"
#include "tests/unit/core/net/fetch/scripted_fetch.h"

#include <gmock/gmock.h>
#include <mutex>

namespace brokerscope::testing {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::UnorderedElementsAre;

GroupOffsetsOptions lagOfGroups(std::vector<std::string> groups) {
    GroupOffsetsOptions options;
    options.groups = std::move(groups);
    return options;
}

constexpr const char* kBothAtB = R"({"throttleTimeMs":0,"coordinators":[
    {"key":"g1","nodeId":2,"host":"b","port":2,"errorCode":0,"errorMessage":null},
    {"key":"g2","nodeId":2,"host":"b","port":2,"errorCode":0,"errorMessage":null}]})";
constexpr const char* kG1AtB = R"({"throttleTimeMs":0,"coordinators":[
    {"key":"g1","nodeId":2,"host":"b","port":2,"errorCode":0,"errorMessage":null}]})";
constexpr const char* kLagCommits = R"({"throttleTimeMs":0,"groups":[
    {"groupId":"g1","errorCode":0,"topics":[{"name":"t","partitions":[
        {"partitionIndex":1,"committedOffset":7,"committedLeaderEpoch":3,"metadata":"m","errorCode":0},
        {"partitionIndex":0,"committedOffset":5,"committedLeaderEpoch":-1,"metadata":"","errorCode":0}]}]}]})";
// Partition 0 is led by a, 1 by b; partition 2 has no leader.
constexpr const char* kLagTopics = R"({"throttleTimeMs":0,"brokers":[
    {"nodeId":1,"host":"a","port":1,"rack":null},{"nodeId":2,"host":"b","port":2,"rack":null}],
    "clusterId":null,"controllerId":1,"topics":[{"errorCode":0,"name":"t","topicId":"AAAAAAAAAAAAAAAAAAAAAQ",
    "isInternal":false,"partitions":[
        {"errorCode":0,"partitionIndex":0,"leaderId":1,"leaderEpoch":4,"replicaNodes":[1],"isrNodes":[1],"offlineReplicas":[]},
        {"errorCode":0,"partitionIndex":1,"leaderId":2,"leaderEpoch":6,"replicaNodes":[2],"isrNodes":[2],"offlineReplicas":[]},
        {"errorCode":5,"partitionIndex":2,"leaderId":-1,"leaderEpoch":6,"replicaNodes":[2],"isrNodes":[],"offlineReplicas":[]}],
    "topicAuthorizedOperations":-2147483648}]})";

std::string logEndOf(int partition, int offset, int errorCode = 0) {
    return fmt::format(
        R"({{"throttleTimeMs":0,"topics":[{{"name":"t","partitions":[{{"partitionIndex":{},"errorCode":{},
        "timestamp":-1,"offset":{},"leaderEpoch":4}}]}}]}})",
        partition, errorCode, offset);
}

// Brokers a:1 and b:2 on loopback. `m_script` has their responses by "a:9" (broker and API key); the last one is
// repeated.
class ScriptedLag : public ::testing::Test {
protected:
    using Json = nlohmann::json;
    static constexpr const char* kClose = "close";
    static constexpr const char* kSilence = "silence";
    static constexpr std::string_view kCut = "cut ";  // before a response that loses its last byte

    void SetUp() override {
        for (const Endpoint& broker : {Endpoint{"a", 1}, Endpoint{"b", 2}}) {
            m_peers.push_back(std::make_unique<StubPeer>(std::bind_front(&ScriptedLag::respond, this, broker.host)));
            m_settings.resolve[broker] = {"127.0.0.1", m_peers.back()->port()};
        }
        m_settings.bootstrap = {{"a", 1}};
    }

    // Without metadata, the client knows of no other broker that could stand in.
    std::vector<GroupOffsets> read(GroupOffsetsOptions options, bool hasMetadata = false) {
        {
            const std::lock_guard lock(m_mutex);
            m_asked.clear();
            m_bodies.clear();
        }
        Workbench workbench;
        if (hasMetadata) {
            EXPECT_TRUE(workbench.connectToCluster(m_settings).result());
        } else {
            workbench.useCluster(m_settings);
        }
        auto groups = ClusterClient(workbench).lag(std::move(options)).result().value();
        const std::lock_guard lock(m_mutex);
        return groups;
    }

    ClusterSettings m_settings;
    int m_minOffsetFetch = 0;
    std::map<int, int> m_maxVersions{{2, 9}, {3, 12}, {9, 10}, {10, 6}};
    std::map<std::string, std::deque<std::string>> m_script{{"a:10", {kG1AtB}},
                                                            {"b:9", {kLagCommits}},
                                                            {"a:3", {kLagTopics}},
                                                            {"a:2", {logEndOf(0, 5)}},
                                                            {"b:2", {logEndOf(1, 10)}}};
    std::vector<std::string> m_asked;                   // as "a:9v9"
    std::map<std::string, std::vector<Json>> m_bodies;  // by "a:9"
    std::mutex m_mutex;
    std::vector<std::unique_ptr<StubPeer>> m_peers;  // the last member: their threads use the others

private:
    std::string responseTo(const std::string& broker, std::int16_t apiKey, std::int16_t version, const Json& request) {
        if (apiKey == 18) {
            Json apis = Json::array();
            for (const auto& [key, max] : m_maxVersions) {
                apis.push_back({{"apiKey", key}, {"minVersion", key == 9 ? m_minOffsetFetch : 0}, {"maxVersion", max}});
            }
            return Json{{"apiKeys", apis}}.dump();
        }
        if (apiKey == 3 && request.at("topics").empty()) {
            return kLagTopics;  // while connecting
        }
        const std::string key = fmt::format("{}:{}", broker, apiKey);
        m_asked.push_back(fmt::format("{}v{}", key, version));
        m_bodies[key].push_back(request);
        std::deque<std::string>& responses = m_script.at(key);
        std::string response = responses.front();
        if (responses.size() > 1) {
            responses.pop_front();
        }
        return response;
    }

    void respond(const std::string& broker, QTcpSocket& socket, const ByteBuffer& frame) {
        const std::lock_guard lock(m_mutex);
        const FrameFacts head = frameFacts(frame);
        const auto request = decodeRequestFrame(SchemaRegistry::embedded(), std::make_shared<const ByteBuffer>(frame));
        const std::int16_t apiKey = head.apiKey.value_or(-1);
        const std::int16_t version = head.apiVersion.value_or(-1);
        const std::string json = responseTo(broker, apiKey, version, Json::parse(toJson(bodyOf(request))));
        if (json == kClose) {
            socket.disconnectFromHost();
        } else if (json != kSilence) {
            const bool isCut = json.starts_with(kCut);
            const auto whole = answerOf(apiKey, version, json.substr(isCut ? kCut.size() : 0));
            ByteBuffer bytes = *(isCut ? cutOff(*whole) : whole)->response;
            std::copy(frame.begin() + 8, frame.begin() + 12, bytes.begin() + 4);  // the correlation id
            socket.write(QByteArrayView(bytes).toByteArray());
        }
    }
};

TEST_F(ScriptedLag, AResponseThatDoesNotDecodeGivesNothing) {
    m_script["b:9"] = {std::string(kCut) + kLagCommits};
    m_minOffsetFetch = 9;  // no older version to fall back to
    const auto groups = read(lagOfGroups({"g1"}));
    ASSERT_EQ(groups.size(), 1U);
    EXPECT_THAT(groups[0].problem, HasSubstr("malformed response"));
    EXPECT_TRUE(groups[0].partitions.empty());
}

TEST_F(ScriptedLag, AsksCoordinatorThenLeaders) {
    const auto partitions = read(lagOfGroups({"g1"})).at(0).partitions;
    EXPECT_EQ(m_bodies["b:9"].at(0).at("groups").at(0).at("topics"), nullptr);
    EXPECT_EQ(m_bodies["a:3"].at(0).at("topics").at(0).at("name"), "t");
    const Json& ends = m_bodies["a:2"].at(0);
    EXPECT_EQ(ends.at("topics").at(0).at("partitions").at(0).at("currentLeaderEpoch"), 4);
    EXPECT_EQ(ends.at("topics").at(0).at("partitions").at(0).at("timestamp"), -1);
    EXPECT_EQ(ends.at("isolationLevel"), 0);
    // The leaders are asked at once. Version 10 of OffsetFetch has no names.
    ASSERT_EQ(m_asked.size(), 5U);
    std::sort(m_asked.begin() + 3, m_asked.end());
    EXPECT_THAT(m_asked, ElementsAre("a:10v6", "b:9v9", "a:3v12", "a:2v9", "b:2v9"));
    ASSERT_EQ(partitions.size(), 2U);
    EXPECT_EQ(partitions[0].partition, 0);
    EXPECT_EQ(partitions[0].lag(), 0);
    EXPECT_EQ(partitions[1].committed, 7);
    EXPECT_EQ(partitions[1].committedLeaderEpoch, 3);
    EXPECT_EQ(partitions[1].metadata, "m");
    EXPECT_EQ(partitions[1].logEnd, 10);
    EXPECT_EQ(partitions[1].lag(), 3);
}

TEST_F(ScriptedLag, LastStableOffsetsAreAskedForBesides) {
    GroupOffsetsOptions options = lagOfGroups({"g1"});
    options.isReadingCommitted = true;
    m_script["a:2"] = {logEndOf(0, 9), logEndOf(0, 6)};
    const auto groups = read(options);
    EXPECT_EQ(m_bodies["a:2"].at(1).at("isolationLevel"), 1);
    EXPECT_EQ(groups.at(0).partitions.at(0).logEnd, 9);
    EXPECT_EQ(groups.at(0).partitions.at(0).lastStable, 6);
}

TEST_F(ScriptedLag, OlderBrokersAreAskedGroupByGroup) {
    m_maxVersions = {{2, 1}, {3, 4}, {9, 2}, {10, 3}};
    m_script["a:10"] = {R"({"throttleTimeMs":0,"errorCode":0,"errorMessage":null,"nodeId":2,"host":"b","port":2})"};
    m_script["b:9"] = {R"({"topics":[],"errorCode":30})", R"({"topics":[],"errorCode":0})"};
    const auto groups = read(lagOfGroups({"g1", "g2"}));
    ASSERT_THAT(m_asked, ElementsAre("a:10v3", "a:10v3", "b:9v2", "b:9v2"));
    EXPECT_THAT((std::vector{m_bodies["a:10"][0].at("key"), m_bodies["a:10"][1].at("key")}), ElementsAre("g1", "g2"));
    EXPECT_THAT((std::vector{m_bodies["b:9"][0].at("groupId"), m_bodies["b:9"][1].at("groupId")}),
                ElementsAre("g1", "g2"));
    EXPECT_EQ(m_bodies["b:9"][0].at("topics"), nullptr);
    EXPECT_EQ(groups.at(0).problem, "GROUP_AUTHORIZATION_FAILED (30)");
    EXPECT_EQ(groups.at(0).errorCode, 30);
    EXPECT_EQ(groups.at(1).problem, "");
}

// It gives none without naming every partition.
TEST_F(ScriptedLag, OffsetsOfVersion1AreNotAskedFor) {
    m_maxVersions[9] = 1;
    EXPECT_EQ(read(lagOfGroups({"g1"})).at(0).problem,
              "client and broker have no common version of OffsetFetch (this read needs v2 or later)");
    m_maxVersions.erase(9);
    EXPECT_EQ(read(lagOfGroups({"g1"})).at(0).problem, "client and broker have no common version of OffsetFetch");
    EXPECT_THAT(m_asked, ElementsAre("a:10v6"));
}

TEST_F(ScriptedLag, ACoordinatorThatMovesIsLookedForAgain) {
    m_settings.timeout = std::chrono::seconds(4);
    m_script["a:10"] = {kBothAtB, R"({"throttleTimeMs":0,"coordinators":[
        {"key":"g1","nodeId":-1,"host":"","port":-1,"errorCode":15,"errorMessage":null}]})"};
    m_script["b:9"] = {R"({"throttleTimeMs":0,"groups":[{"groupId":"g1","errorCode":16,"topics":[]},
                           {"groupId":"g2","errorCode":0,"topics":[]}]})"};
    const auto groups = read(lagOfGroups({"g1", "g2"}));
    EXPECT_EQ(m_bodies["a:10"].at(1).at("coordinatorKeys"), Json({"g1"}));
    EXPECT_LE(m_bodies["a:10"].size(), 22U) << "every 100 ms, for half of the timeout";
    EXPECT_EQ(groups.at(0).problem, "COORDINATOR_NOT_AVAILABLE (15)");
    EXPECT_EQ(groups.at(1).problem, "");
}

TEST_F(ScriptedLag, WhatFailsIsReportedWithItsPartitions) {
    GroupOffsetsOptions options = lagOfGroups({"g1"});
    options.alsoPartitions = {{"t", {1, 2}}, {"u", {0}}};
    m_script["a:2"] = {logEndOf(0, -1, 6)};
    m_script["b:2"] = {kClose};
    const auto partitions = read(options).at(0).partitions;
    ASSERT_EQ(partitions.size(), 4U);
    EXPECT_EQ(partitions[0].endProblem, "NOT_LEADER_OR_FOLLOWER (6)");
    EXPECT_EQ(partitions[0].lag(), std::nullopt);
    EXPECT_FALSE(partitions[0].isEndUnanswered);
    EXPECT_EQ(partitions[1].committed, 7);
    EXPECT_THAT(partitions[1].endProblem, HasSubstr("closed"));
    EXPECT_TRUE(partitions[1].isEndUnanswered);
    EXPECT_EQ(partitions[2].partition, 2);
    EXPECT_EQ(partitions[2].committed, -1);
    EXPECT_EQ(partitions[2].endProblem, "LEADER_NOT_AVAILABLE (5)");
    EXPECT_EQ(partitions[3].topic, "u");
    EXPECT_EQ(partitions[3].endProblem, "the partition does not exist");
}

TEST_F(ScriptedLag, StartsAgainAfterARetriableErrorOrAClosedConnection) {
    m_script["a:2"] = {logEndOf(0, -1, 6), kClose, logEndOf(0, 9)};
    m_script["b:2"] = {logEndOf(1, 8)};
    const auto groups = read(lagOfGroups({"g1"}));
    EXPECT_EQ(m_bodies["b:9"].size(), 3U);
    EXPECT_EQ(lagOf({0, groups.at(0)}, SchemaRegistry::embedded()).lag, 4 + 1);
}

TEST_F(ScriptedLag, ALastingErrorIsRetriedThreeTimesAndADenialNever) {
    for (const auto& [code, attempts] : {std::pair{6, 4U}, std::pair{29, 1U}}) {
        m_script["a:2"] = {logEndOf(0, -1, code)};
        m_script["b:2"] = {logEndOf(1, 8)};
        const auto partitions = read(lagOfGroups({"g1"})).at(0).partitions;
        EXPECT_EQ(m_bodies["b:9"].size(), attempts);
        EXPECT_EQ(partitions.at(0).endProblem, SchemaRegistry::embedded().errorName(code));
        EXPECT_EQ(partitions.at(1).lag(), 1);
    }
}

// The first commits are old by the time that the new leader gives its log end.
TEST_F(ScriptedLag, StartsAgainWhenABrokerHangs) {
    Json coordinators = Json::parse(kG1AtB);
    coordinators["coordinators"][0].update({{"nodeId", 1}, {"host", "a"}, {"port", 1}});
    Json laterCommits = Json::parse(kLagCommits);
    laterCommits["groups"][0]["topics"][0]["partitions"][0]["committedOffset"] = 99;
    Json laterTopics = Json::parse(kLagTopics);
    laterTopics["topics"][0]["partitions"][1]["leaderId"] = 1;
    m_script = {{"a:10", {coordinators.dump()}},
                {"a:9", {kLagCommits, laterCommits.dump()}},
                {"a:3", {kLagTopics, laterTopics.dump()}},
                {"a:2", {logEndOf(0, 5), logEndOf(1, 100)}},
                {"b:2", {kSilence}}};
    const auto partitions = read(lagOfGroups({"g1"}), true).at(0).partitions;
    EXPECT_EQ(m_bodies["a:9"].size(), 2U);
    EXPECT_EQ(partitions.at(1).lag(), 1);
}

TEST_F(ScriptedLag, ABrokerThatIsDownIsNotAskedAgain) {
    Json coordinators = Json::parse(kG1AtB);
    coordinators["coordinators"][0].update({{"nodeId", 1}, {"host", "a"}, {"port", 1}});
    m_script["a:10"] = {coordinators.dump()};
    m_script["a:9"] = {kLagCommits};
    m_settings.timeout = std::chrono::seconds(6);
    m_peers.pop_back();
    const auto partitions = read(lagOfGroups({"g1"}), true).at(0).partitions;
    EXPECT_GE(m_bodies["a:9"].size(), 2U);
    EXPECT_EQ(partitions.at(0).lag(), 0);
    EXPECT_THAT(partitions.at(1).endProblem, HasSubstr("b:2"));
    EXPECT_TRUE(partitions.at(1).isEndUnanswered);
}

TEST_F(ScriptedLag, AGroupWithoutAResponseHasItsReason) {
    m_script["b:9"] = {kClose};
    const auto groups = read(lagOfGroups({"g1", "g2"}));
    EXPECT_THAT(groups.at(0).problem, HasSubstr("closed"));
    EXPECT_EQ(groups.at(1).problem, "missing from the FindCoordinator response");
}

// Share groups commit nothing: their coordinator reports where they start, and what is left.
TEST_F(ScriptedLag, ShareGroupsAreAskedForTheirStarts) {
    GroupOffsetsOptions options = lagOfGroups({"g1", "g2"});
    options.shareGroups = {"g2"};
    m_maxVersions[90] = 1;
    m_script["a:10"] = {kBothAtB};
    m_script["b:90"] = {
        R"({"throttleTimeMs":0,"groups":[{"groupId":"g2","topics":[{"topicName":"t","topicId":"AAAAAAAAAAAAAAAAAAAAAQ",
        "partitions":[{"partitionIndex":1,"startOffset":4,"leaderEpoch":0,"lag":2,"errorCode":0,"errorMessage":null},
                      {"partitionIndex":0,"startOffset":-1,"leaderEpoch":0,"lag":-1,"errorCode":0,"errorMessage":null}]}],
        "errorCode":0,"errorMessage":null}]})"};
    const auto groups = read(options);
    EXPECT_EQ(m_bodies["b:90"].at(0), Json::parse(R"({"groups":[{"groupId":"g2","topics":null}]})"));
    EXPECT_EQ(m_bodies["b:9"].at(0).at("groups").at(0).at("groupId"), "g1");
    EXPECT_THAT(m_asked, UnorderedElementsAre("a:10v6", "b:90v1", "b:9v9", "a:3v12", "a:2v9", "b:2v9"));
    const auto& partitions = groups.at(1).partitions;
    ASSERT_EQ(partitions.size(), 2U);
    EXPECT_EQ(partitions[0].lag(), std::nullopt);
    EXPECT_EQ(partitions[0].logEnd, 5);
    EXPECT_EQ(partitions[1].shareStart, 4);
    EXPECT_EQ(partitions[1].committed, -1);
    // 10 - 4 are behind the start, of which four were acknowledged already.
    EXPECT_EQ(partitions[1].lag(), 2);
    EXPECT_EQ(groups.at(0).partitions.at(1).lag(), 3);
}

// Version 0 has no lag: what lies behind the start is the most that it can be.
TEST_F(ScriptedLag, LagsThatAreNotReportedGoByTheStart) {
    GroupOffsetsOptions options = lagOfGroups({"g1"});
    options.shareGroups = {"g1"};
    m_maxVersions[90] = 0;
    m_script["b:90"] = {
        R"({"throttleTimeMs":0,"groups":[{"groupId":"g1","topics":[{"topicName":"t","topicId":"AAAAAAAAAAAAAAAAAAAAAQ",
        "partitions":[{"partitionIndex":1,"startOffset":4,"leaderEpoch":0,"errorCode":0,"errorMessage":null}]}],
        "errorCode":0,"errorMessage":null}]})"};
    EXPECT_EQ(read(options).at(0).partitions.at(0).lag(), 6);
}

TEST_F(ScriptedLag, NoGroupsNoRequests) {
    EXPECT_TRUE(read(lagOfGroups({})).empty());
    EXPECT_TRUE(m_asked.empty());
}

}  // namespace
}  // namespace brokerscope::testing
