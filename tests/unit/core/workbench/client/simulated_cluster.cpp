#include "tests/unit/core/workbench/client/simulated_cluster.h"

#include "core/codec/decoder.h"
#include "core/codec/encoder.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/brokers/own_versions.h"
#include "core/exchange/frame_facts.h"
#include "core/exchange/request_frame.h"
#include "core/proxy/error_response.h"
#include "core/records/writing/record_json.h"
#include "core/schema/definitions/error_codes.h"
#include "core/value/json_writer.h"

#include <gtest/gtest.h>
#include <numeric>

namespace brokerscope::testing {
namespace {

constexpr int kSimulatedPartitions = 3;
constexpr int kLastSimulatedApi = 90;

nlohmann::json simulatedVersions(const SimulatedCluster::State& state) {
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    nlohmann::json apis = nlohmann::json::array();
    for (int key = 0; key <= kLastSimulatedApi; ++key) {
        const auto capped = state.maxVersions.find(registry.api(key)->name);
        const int max =
            capped != state.maxVersions.end() ? capped->second : ownVersions(registry, key, {}).latestStable;
        if (max >= 0) {
            apis.push_back({{"apiKey", key}, {"minVersion", 0}, {"maxVersion", max}});
        }
    }
    return {{"apiKeys", apis},
            {"finalizedFeaturesEpoch", 1},
            {"finalizedFeatures", {{{"name", "group.version"}, {"maxVersionLevel", 1}}}}};
}

nlohmann::json simulatedAcls(const SimulatedCluster::State& state, const nlohmann::json& filter) {
    nlohmann::json resources = nlohmann::json::array();
    for (int i = 0; i < state.acls; ++i) {
        const std::string topic = "t" + std::to_string(i);
        if (filter["resourceNameFilter"].is_null() || filter["resourceNameFilter"] == topic) {
            const nlohmann::json acl{
                {"principal", "User:u" + std::to_string(i)}, {"host", "*"}, {"operation", 3}, {"permissionType", 3}};
            resources.push_back({{"resourceType", 2}, {"resourceName", topic}, {"patternType", 3}, {"acls", {acl}}});
        }
    }
    return {{"resources", resources}};
}

// The responses that do not depend on the request.
const nlohmann::json kSimulatedResponses = nlohmann::json::parse(R"({
    "ListGroups": {"groups": [{"groupId": "g0", "groupType": "classic"}]},
    "ListTransactions": {"transactionStates": [{"transactionalId": "x", "producerId": 7}]},
    "DescribeTransactions": {"transactionStates": [{"transactionalId": "g0", "transactionState": "Ongoing"}]},
    "DeleteTopics": {"responses": []},
    "DescribeLogDirs": {"results": [{"logDir": "/data"}]},
    "DescribeQuorum": {"topics": [{"topicName": "__cluster_metadata", "partitions": [{"leaderId": 2}]}]},
    "ListPartitionReassignments": {"topics": [{"name": "t1"}]},
    "DescribeClientQuotas": {"entries": [{"entity": [{"entityType": "user", "entityName": "u0"}],
                                          "values": [{"key": "producer_byte_rate", "value": 5}]}]}})");

}  // namespace

SimulatedCluster::SimulatedCluster(int brokers) {
    const std::lock_guard lock(m_mutex);
    for (int id = 1; id <= brokers; ++id) {
        m_peers.push_back(std::make_unique<StubPeer>(std::bind_front(&SimulatedCluster::respond, this, id)));
        m_ports.push_back(m_peers.back()->port());
    }
}

ClusterSettings SimulatedCluster::settings() const {
    ClusterSettings settings;
    settings.bootstrap = {{"127.0.0.1", m_peers.front()->port()}};
    settings.timeout = std::chrono::seconds(100);
    return settings;
}

void SimulatedCluster::change(const std::function<void(State&)>& edit) {
    const std::lock_guard lock(m_mutex);
    edit(m_state);
}

void SimulatedCluster::inject(const std::string& api, std::int16_t fault, int count, int rotation) {
    change([&](State& state) {
        state.faultyApi = api;
        state.fault = fault;
        state.faults = count;
        state.rotationAfterFault = rotation;
    });
}

SimulatedCluster::State SimulatedCluster::state() const {
    const std::lock_guard lock(m_mutex);
    return m_state;
}

void SimulatedCluster::respond(int broker, QTcpSocket& socket, const ByteBuffer& frame) {
    const std::lock_guard lock(m_mutex);
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    const auto request = decodeRequestFrame(registry, std::make_shared<const ByteBuffer>(frame));
    const FrameFacts head = frameFacts(frame);
    const std::string& api = registry.api(*head.apiKey)->name;
    ++m_state.requests[api];
    const bool isFaulty = api == m_state.faultyApi && m_state.faults > 0;
    if (isFaulty) {
        --m_state.faults;
        m_state.rotation += m_state.rotationAfterFault;
    }
    if (m_state.down.contains(broker) || (isFaulty && m_state.fault == kCloseConnection)) {
        socket.disconnectFromHost();
        return;
    }
    FrameBytes response = isFaulty ? errorResponse(registry, {}, *request, m_state.fault) : nullptr;
    if (response == nullptr) {
        EXPECT_FALSE(isFaulty) << api << " cannot carry an error";
        const auto layout = *registry.response(*head.apiKey, *head.apiVersion);
        const auto headerLayout =
            *registry.responseHeader(*registry.responseHeaderVersion(*head.apiKey, *head.apiVersion));
        ValueDraft header = ValueDraft::fromDefaults(headerLayout->spec);
        setField(header.root, "CorrelationId", std::int64_t{*head.correlationId});
        const Json json = responseTo(api, broker, *head.apiVersion, Json::parse(toJson(bodyOf(request))));
        const auto body = bodyFromJson(layout->spec, json.dump());
        ASSERT_TRUE(body) << api << ": " << body.error().text();
        response = encodeFrame(headerLayout, header, layout, body->draft)->bytes;
    }
    socket.write(reinterpret_cast<const char*>(response->data()), static_cast<qint64>(response->size()));
}

int SimulatedCluster::ownerOf(const std::string& name, int partition) const {
    int turn = std::accumulate(name.begin(), name.end(), partition + m_state.rotation);
    while (m_state.fenced.contains(turn % static_cast<int>(m_ports.size()) + 1)) {
        ++turn;
    }
    return turn % static_cast<int>(m_ports.size()) + 1;
}

SimulatedCluster::Json SimulatedCluster::node(int broker) const {
    return {{"nodeId", broker}, {"host", "127.0.0.1"}, {"port", m_ports[static_cast<std::size_t>(broker - 1)]}};
}

SimulatedCluster::Json SimulatedCluster::metadata(const Json& request) const {
    std::set<std::string> existing;
    for (int i = 0; i < m_state.topics; ++i) {
        existing.insert("t" + std::to_string(i));
    }
    if (m_state.hasOffsetsTopic) {
        existing.insert({"__consumer_offsets", "__transaction_state"});
    }
    std::set<std::string> names = request["topics"].is_null() ? existing : std::set<std::string>();
    for (const Json& topic : request["topics"]) {
        EXPECT_FALSE(request.value("allowAutoTopicCreation", true));
        names.insert(topic["name"].get<std::string>());
    }
    Json response{{"clusterId", m_state.clusterId}, {"controllerId", 1}, {"topics", Json::array()}};
    for (int broker = 1; broker <= std::ssize(m_ports); ++broker) {
        if (!m_state.fenced.contains(broker)) {
            response["brokers"].push_back(node(broker));
        }
    }
    for (const std::string& name : names) {
        Json topic{{"name", name}, {"errorCode", existing.contains(name) ? 0 : error_code::kUnknownTopicOrPartition}};
        for (int index = 0; index < kSimulatedPartitions && existing.contains(name); ++index) {
            topic["partitions"].push_back({{"partitionIndex", index}, {"leaderId", ownerOf(name, index)}});
        }
        response["topics"].push_back(std::move(topic));
    }
    return response;
}

SimulatedCluster::Json SimulatedCluster::ofPartitions(const std::string& api, int broker, const Json& request) const {
    const bool isListOffsets = api == "ListOffsets";
    Json response;
    for (const Json& topic : request["topics"]) {
        Json partitions;
        for (const Json& wanted : topic[isListOffsets ? "partitions" : "partitionIndexes"]) {
            const int index = isListOffsets ? wanted["partitionIndex"] : wanted;
            Json& partition = partitions.emplace_back(Json{{"partitionIndex", index}});
            if (ownerOf(topic["name"], index) != broker) {
                partition["errorCode"] = error_code::kNotLeaderOrFollower;
            } else if (isListOffsets) {
                partition["offset"] = wanted["timestamp"] == -2 ? 10 : 100 + index;
            }
        }
        response["topics"].push_back({{"name", topic["name"]}, {"partitions", std::move(partitions)}});
    }
    return response;
}

SimulatedCluster::Json SimulatedCluster::ofGroups(const std::string& api, int broker, int version,
                                                  const Json& request) const {
    const bool isSingle = api == "OffsetFetch" && version < 8;
    Json response;
    for (const Json& wanted :
         isSingle ? Json::array({request}) : request.value("groups", request.value("groupIds", Json()))) {
        const std::string id = wanted.is_string() ? wanted : wanted["groupId"];
        Json& group = response["groups"].emplace_back(Json{{"groupId", id}});
        if (ownerOf(id) != broker || !m_state.hasOffsetsTopic) {
            group["errorCode"] = error_code::kNotCoordinator;
        } else if (api == "OffsetFetch") {
            group["topics"] = Json::parse(R"([{"name":"t0","partitions":[{"committedOffset":42}]}])");
        } else if (api == "DescribeShareGroupOffsets") {
            group["topics"] = Json::parse(R"([{"topicName":"t0","partitions":[{"startOffset":42}]}])");
        } else if (api == "DescribeGroups" ? id.starts_with('g') : api == "ConsumerGroupDescribe" && id == "modern") {
            group["groupState"] = "Empty";
        } else {
            group["errorCode"] = error_code::kGroupIdNotFound;
        }
    }
    if (isSingle) {
        response = Json(response["groups"][0]);
        response.erase("groupId");
    }
    return response;
}

SimulatedCluster::Json SimulatedCluster::responseTo(const std::string& api, int broker, int version,
                                                    const Json& request) const {
    Json response = kSimulatedResponses.value(api, Json::object());
    if (api == "ApiVersions") {
        response = simulatedVersions(m_state);
    } else if (api == "Metadata") {
        response = metadata(request);
    } else if (api == "DescribeCluster") {
        response = {{"clusterId", m_state.clusterId}};
    } else if (api == "ListOffsets" || api == "DescribeProducers") {
        response = ofPartitions(api, broker, request);
    } else if (api == "FindCoordinator" && request.contains("key")) {
        response = node(ownerOf(request["key"]));
    } else if (api == "FindCoordinator") {
        for (const Json& key : request["coordinatorKeys"]) {
            response["coordinators"].emplace_back(node(ownerOf(key)))["key"] = key;
        }
    } else if (api == "DescribeAcls") {
        response = simulatedAcls(m_state, request);
    } else if (api == "DescribeConfigs") {
        for (const Json& resource : request["resources"]) {
            const Json setting{{"name", "asked.broker"}, {"value", std::to_string(broker)}, {"configSource", 1}};
            response["results"].push_back({{"resourceType", resource["resourceType"]},
                                           {"resourceName", resource["resourceName"]},
                                           {"configs", {setting}}});
        }
    } else if (api == "DescribeUserScramCredentials") {
        for (const Json& user : request["users"]) {
            response["results"].push_back({{"user", user["name"]}, {"credentialInfos", {{{"mechanism", 2}}}}});
        }
    } else if (response.empty()) {
        response = ofGroups(api, broker, version, request);
    }
    return response;
}

}  // namespace brokerscope::testing
