#include "core/workbench/connecting/detail/cluster_warnings.h"

#include "core/cluster/group_requests.h"
#include "core/schema/api_keys.h"
#include "core/schema/error_codes.h"
#include "core/topology/node_values.h"

#include <QByteArray>

#include <fmt/ranges.h>
#include <map>

namespace brokerscope {
namespace {

constexpr std::string_view kOffsetsFactorKey = "offsets.topic.replication.factor";

// 0: unknown.
int offsetsReplicationFactor(std::int32_t brokerId, const SendAndWait& send) {
    const std::string request =
        fmt::format(R"({{"resources":[{{"resourceType":4,"resourceName":"{}","configurationKeys":["{}"]}}]}})",
                    brokerId, kOffsetsFactorKey);
    for (const NodeRef& result : elementsField(send(api_key::kDescribeConfigs, request, brokerId), "results")) {
        for (const NodeRef& config : elementsField(result, "configs")) {
            if (textField(config, "name") == kOffsetsFactorKey) {
                return QByteArray::fromStdString(textField(config, "value").value_or("")).toInt();
            }
        }
    }
    return 0;
}

// Before v4 the request could create the topic, so `send` refuses it and the list of all topics has to do.
bool mayOffsetsTopicExist(const SendAndWait& send) {
    const std::string request =
        fmt::format(R"({{"topics":[{{"name":"{}"}}],"allowAutoTopicCreation":false}})", kOffsetsTopic);
    const std::vector<NodeRef> topics = elementsField(send(api_key::kMetadata, request, kBootstrapNode), "topics");
    return !topics.empty() && integerField(topics.front(), "errorCode", 0) != error_code::kUnknownTopicOrPartition;
}

std::optional<FailureCause> offsetsTopicWarning(const ClusterSnapshot& cluster, const SendAndWait& send) {
    const auto broker = std::ranges::find(cluster.brokers, false, &BrokerInfo::fenced);
    if (broker == cluster.brokers.end() || cluster.topic(kOffsetsTopic) != nullptr) {
        return std::nullopt;
    }
    // Fenced brokers count: the controller places replicas on them too.
    const auto count = std::ssize(cluster.brokers);
    const int factor = offsetsReplicationFactor(broker->id, send);
    if (factor <= count || mayOffsetsTopicExist(send)) {
        return std::nullopt;
    }
    return FailureCause{"OFFSETS_TOPIC_CANNOT_BE_CREATED",
                        fmt::format("{} does not exist and cannot be created: {} is {}, but the cluster has {} "
                                    "broker{}. Consumer groups get COORDINATOR_NOT_AVAILABLE",
                                    kOffsetsTopic, kOffsetsFactorKey, factor, count, count == 1 ? "" : "s"),
                        fmt::format("Set {}={}, or start more brokers.", kOffsetsFactorKey, count)};
}

}  // namespace

std::vector<FailureCause> clusterWarnings(const ClusterSnapshot& cluster, const SendAndWait& send) {
    std::map<Endpoint, std::vector<std::int32_t>> byAddress;
    for (const BrokerInfo& broker : cluster.brokers) {
        if (!broker.fenced) {
            byAddress[broker.endpoint].push_back(broker.id);
        }
    }
    std::vector<FailureCause> warnings;
    for (const auto& [address, ids] : byAddress) {
        if (ids.size() > 1) {
            warnings.push_back(
                {"SHARED_ADVERTISED_ADDRESS",
                 fmt::format("Brokers {} advertise the same address, {}", fmt::join(ids, ", "), address.toString()),
                 "Unless a Kafka-aware gateway listens there, clients get NOT_LEADER_OR_FOLLOWER and NOT_COORDINATOR: "
                 "give each broker its own address in advertised.listeners."});
        }
    }
    if (auto warning = offsetsTopicWarning(cluster, send)) {
        warnings.push_back(std::move(*warning));
    }
    return warnings;
}

}  // namespace brokerscope
