#include "core/workbench/connecting/cluster_warnings.h"

#include "core/base/strings/counted.h"
#include "core/schema/definitions/config_resources.h"
#include "core/schema/definitions/error_codes.h"
#include "core/workbench/client/cluster_client.h"

#include <QByteArray>

#include <fmt/ranges.h>
#include <map>

namespace brokerscope {
namespace {

constexpr std::string_view kOffsetsFactorKey = "offsets.topic.replication.factor";

// Before v4 Metadata cannot name a topic without creating it, so the list of all topics has to do.
bool mayOffsetsTopicExist(const ClusterClient& client) {
    const auto topic = client.topics({std::string(kOffsetsTopic)}).waitForOne();
    return topic || (topic.error().code != 0 && topic.error().code != error_code::kUnknownTopicOrPartition);
}

std::optional<FailureCause> offsetsTopicWarning(const ClusterSnapshot& cluster, const ClusterClient& client,
                                                const std::set<std::int32_t>& unreachable) {
    const auto broker = std::ranges::find(cluster.brokers, false, &BrokerInfo::fenced);
    if (broker == cluster.brokers.end() || cluster.topic(kOffsetsTopic) != nullptr) {
        return std::nullopt;
    }
    // Fenced brokers count: the controller places replicas on them too.
    const auto count = std::ssize(cluster.brokers);
    const auto setting = client.setting({std::to_string(broker->id), config_resource::kBroker},
                                        std::string(kOffsetsFactorKey), unreachable.contains(broker->id));
    const int factor = QByteArray::fromStdString(setting.waitForOne().value_or("")).toInt();
    if (factor <= count || mayOffsetsTopicExist(client)) {
        return std::nullopt;
    }
    return FailureCause{"OFFSETS_TOPIC_CANNOT_BE_CREATED",
                        fmt::format("{} does not exist and cannot be created: {} is {}, but the cluster has {}. "
                                    "Consumer groups get COORDINATOR_NOT_AVAILABLE",
                                    kOffsetsTopic, kOffsetsFactorKey, factor, counted(count, "broker")),
                        fmt::format("Set {}={}, or start more brokers.", kOffsetsFactorKey, count)};
}

}  // namespace

std::vector<FailureCause> clusterWarnings(const ClusterSnapshot& cluster, const ClusterClient& client,
                                          const std::set<std::int32_t>& unreachable) {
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
    if (auto warning = offsetsTopicWarning(cluster, client, unreachable)) {
        warnings.push_back(std::move(*warning));
    }
    return warnings;
}

}  // namespace brokerscope
