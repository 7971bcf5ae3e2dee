#include "core/workbench/state/offsets_retention.h"

#include "core/exchange/brokers/node_values.h"
#include "core/schema/definitions/config_resources.h"
#include "core/workbench/client/cluster_client.h"

#include <QByteArray>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr const char* kOffsetsRetentionSetting = "offsets.retention.minutes";
constexpr const char* kOffsetsCheckSetting = "offsets.retention.check.interval.ms";

std::optional<OffsetsRetention> offsetsRetentionOf(const NodeRef& settings) {
    constexpr std::int64_t kMsPerMinute = 60'000;
    OffsetsRetention found;
    for (const NodeRef& config : elementsField(settings, "configs")) {
        const QByteArray value = QByteArray::fromStdString(textField(config, "value").value_or(""));
        if (textField(config, "name") == kOffsetsRetentionSetting) {
            found.retentionMs = value.toInt() * kMsPerMinute;
        } else if (textField(config, "name") == kOffsetsCheckSetting) {
            found.checkIntervalMs = value.toLongLong();
        }
    }
    return found.retentionMs > 0 && found.checkIntervalMs > 0 ? std::optional(found) : std::nullopt;
}

std::optional<OffsetsRetention> readOffsetsRetention(const ClusterClient& client, const ClusterSnapshot& cluster) {
    const TopicInfo* topic = cluster.topic(kOffsetsTopic);
    std::vector<ResourceKey> brokers;
    for (const BrokerInfo& broker : cluster.brokers) {
        const auto isReplica = [&broker](const PartitionInfo& one) {
            return std::ranges::count(one.replicas, broker.id) > 0;
        };
        if (topic == nullptr || std::ranges::any_of(topic->partitions, isReplica)) {
            brokers.push_back({std::to_string(broker.id), config_resource::kBroker});
        }
    }
    std::optional<OffsetsRetention> common;
    for (const auto& settings : client.settings(brokers, {}, {kOffsetsRetentionSetting, kOffsetsCheckSetting}).wait()) {
        const auto retention = settings ? offsetsRetentionOf(*settings) : std::nullopt;
        if (!retention || (common && common != retention)) {
            return std::nullopt;
        }
        common = retention;
    }
    return common;
}

}  // namespace

std::function<std::optional<OffsetsRetention>()> offsetsRetentionReader(Workbench& workbench,
                                                                        std::shared_ptr<const ClusterSnapshot> cluster,
                                                                        const CancelToken& cancel) {
    return [&workbench, cluster = std::move(cluster), cancel, retention = std::optional<OffsetsRetention>()]() mutable {
        if (const auto unasked = std::exchange(cluster, nullptr)) {
            retention = readOffsetsRetention(ClusterClient(workbench, {cancel, kBriefRetryPeriod}), *unasked);
        }
        return retention;
    };
}

}  // namespace brokerscope
