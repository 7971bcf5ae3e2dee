#include "core/workbench/topics/log_bounds.h"

#include "core/cluster/fetch_requests.h"
#include "core/schema/api_keys.h"
#include "core/text/json_object.h"
#include "core/workbench/detail/await_result.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

using LedPartitions = std::map<std::string_view, std::vector<std::int32_t>>;

void appendLedTopic(std::string& json, std::string_view topic, const std::vector<std::int32_t>& partitions,
                    std::int64_t timestamp) {
    JsonObject object(json);
    object.add("name", topic);
    object.addKey("partitions");
    for (JsonArray array(json); const std::int32_t partition : partitions) {
        array.next();
        json += fmt::format(R"({{"partitionIndex":{},"timestamp":{}}})", partition, timestamp);
    }
}

// As JSON, because a draft is bound to a version and the leader's is not known yet.
SendRequest boundsRequest(std::int32_t leader, const LedPartitions& topics, std::int64_t timestamp) {
    std::string json;
    for (JsonArray array(json); const auto& [topic, partitions] : topics) {
        array.next();
        appendLedTopic(json, topic, partitions, timestamp);
    }
    SendRequest request;
    request.apiKey = api_key::kListOffsets;
    request.body = JsonBody{fmt::format(R"({{"replicaId":-1,"topics":{}}})", json)};
    request.target.kind = TargetKind::Broker;
    request.target.brokerId = leader;
    return request;
}

void takeBounds(const ClusterSettings& settings, const Exchange& exchange, std::int64_t timestamp,
                TopicBounds& result) {
    const SchemaRegistry& registry = settings.registry != nullptr ? *settings.registry : SchemaRegistry::embedded();
    for (const auto& [topic, partitions] : listedOffsets(registry, exchange, settings.schemas, settings.limits)) {
        for (const auto& [partition, listed] : partitions) {
            LogBounds& bounds = result.partitions[{topic, partition}];
            if (listed.errorCode != 0) {
                bounds.errorCode = listed.errorCode;
            } else if (listed.offset >= 0) {
                (timestamp == kEarliestOffset ? bounds.start : bounds.end) = listed.offset;
            }
        }
    }
}

}  // namespace

TopicBounds readTopicBounds(Workbench& workbench, const std::vector<const TopicInfo*>& topics) {
    return readTopicBoundsWith(workbench, workbench.settings(), topics, {});
}

TopicBounds readTopicBoundsWith(Workbench& workbench, const ClusterSettings& settings,
                                const std::vector<const TopicInfo*>& topics, const CancelToken& cancel) {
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
        const Result<SendResult> sent = awaitResult(future, cancel);
        if (!sent) {
            result.failedLeaders.emplace(leader, sent.error());
        } else if (const auto failed = failureOf(*sent->exchange, sent->response.get())) {
            result.failedLeaders.emplace(leader, failed->error);
        } else {
            takeBounds(settings, *sent->exchange, timestamp, result);
        }
    }
    return result;
}

}  // namespace brokerscope
