#include "core/workbench/topics/log_bounds.h"

#include "core/cluster/fetch_requests.h"
#include "core/schema/api_keys.h"
#include "core/topology/node_values.h"
#include "core/value/json_text.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

using LedPartitions = std::map<std::string_view, std::vector<std::int32_t>>;

SendRequest boundsRequest(std::int32_t leader, const LedPartitions& topics, std::int64_t timestamp) {
    std::string json = R"({"replicaId":-1,"topics":[)";
    for (const auto& [topic, partitions] : topics) {
        json += json.ends_with('[') ? R"({"name":)" : R"(,{"name":)";
        appendJsonString(json, topic);
        json += R"(,"partitions":[)";
        for (const std::int32_t partition : partitions) {
            json += fmt::format(R"({}{{"partitionIndex":{},"timestamp":{}}})", json.ends_with('[') ? "" : ",",
                                partition, timestamp);
        }
        json += "]}";
    }
    SendRequest request;
    request.apiKey = api_key::kListOffsets;
    request.body = JsonBody{json + "]}"};
    request.target.kind = TargetKind::Broker;
    request.target.brokerId = leader;
    return request;
}

void takeBounds(const NodeRef& response, std::int64_t timestamp, TopicBounds& result) {
    for (const NodeRef& topic : elementsField(response, "topics")) {
        const std::string name = textField(topic, "name").value_or("");
        for (const NodeRef& partition : elementsField(topic, "partitions")) {
            LogBounds& bounds = result.partitions[{name, integerField(partition, "partitionIndex", -1)}];
            const std::int64_t offset = integerField(partition, "offset", -1);
            if (const auto code = static_cast<std::int16_t>(integerField(partition, "errorCode", 0)); code != 0) {
                bounds.errorCode = code;
            } else if (offset >= 0) {
                (timestamp == kEarliestOffset ? bounds.start : bounds.end) = offset;
            }
        }
    }
}

}  // namespace

TopicBounds readTopicBounds(Workbench& workbench, const std::vector<const TopicInfo*>& topics) {
    std::map<std::int32_t, LedPartitions> byLeader;
    for (const TopicInfo* topic : topics) {
        for (const PartitionInfo& partition : topic->partitions) {
            if (partition.leader >= 0) {
                byLeader[partition.leader][topic->name].push_back(partition.index);
            }
        }
    }
    std::vector<std::tuple<std::int32_t, std::int64_t, QFuture<Result<SendResult>>>> sending;
    for (const auto& [leader, partitions] : byLeader) {
        for (const std::int64_t timestamp : {kEarliestOffset, kLatestOffset}) {
            sending.emplace_back(leader, timestamp, workbench.send(boundsRequest(leader, partitions, timestamp)));
        }
    }
    TopicBounds result;
    for (const auto& [leader, timestamp, future] : sending) {
        const Result<SendResult> sent = future.result();
        if (!sent) {
            result.failedLeaders.emplace(leader, sent.error());
        } else if (const auto failed = failureOf(*sent->exchange, sent->response.get())) {
            result.failedLeaders.emplace(leader, failed->error);
        } else {
            takeBounds(bodyOf(sent->response), timestamp, result);
        }
    }
    return result;
}

}  // namespace brokerscope
