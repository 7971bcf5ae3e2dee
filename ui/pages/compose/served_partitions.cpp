#include "ui/pages/compose/served_partitions.h"

#include "core/exchange/summary/message_entities.h"
#include "core/schema/overlays.h"
#include "core/value/overlay_values.h"

namespace brokerscope {

namespace {

std::optional<PartitionEntry> firstPartitionIn(const NodeRef& node) {
    auto found = partitionEntry(node, {});
    const std::size_t count =
        node.kind() == NodeKind::Array ? std::min<std::size_t>(node.childCount(), 1) : node.childCount();
    for (std::size_t i = 0; i < count && !found; ++i) {
        found = firstPartitionIn(node.child(i));
    }
    return found;
}

// Nothing: the target does not decide it.
std::optional<std::int32_t> leaderOfTarget(const ClusterSnapshot& cluster, const NodeRef& body,
                                           const RequestTarget& target) {
    if (target.kind == TargetKind::Broker) {
        return target.brokerId;
    }
    if (target.kind == TargetKind::Controller) {
        return cluster.controllerId;
    }
    if (target.kind != TargetKind::Auto) {
        const BrokerInfo* broker = target.kind == TargetKind::Address ? cluster.brokerAt(target.address) : nullptr;
        return broker != nullptr ? std::optional(broker->id) : std::nullopt;
    }
    const auto first = firstPartitionIn(body);
    if (!first) {
        return std::nullopt;
    }
    const TopicInfo* topic = first->topicId.isZero() ? cluster.topic(first->topic) : cluster.topic(first->topicId);
    if (topic == nullptr) {
        return std::nullopt;
    }
    const auto partition = std::ranges::find(topic->partitions, first->partition, &PartitionInfo::index);
    return partition != topic->partitions.end() ? std::optional(partition->leader) : std::nullopt;
}

}  // namespace

ServedPartitions partitionsOnTarget(const SchemaRegistry& registry, const ClusterSnapshot& cluster, const NodeRef& body,
                                    const NodeRef& topic, const RequestTarget& target) {
    const TopicInfo* info =
        topic.kind() == NodeKind::Uuid ? cluster.topic(Uuid::fromBytes(topic.content())) : cluster.topic(topic.text());
    if (info == nullptr || info->partitions.empty()) {
        return {};
    }
    const MessageLayout& layout = *body.tree().layouts.back();
    const ApiFacts* api = registry.overlays().api(layout.spec->apiKey.value_or(-1));
    const RouteRule* route = api != nullptr ? api->route(layout.version, overlayValues(body)) : nullptr;
    const bool needsLeader = route != nullptr && route->target == RouteTarget::PartitionLeader;
    const std::int32_t leader = leaderOfTarget(cluster, body, target).value_or(info->partitions.front().leader);
    ServedPartitions served;
    for (const PartitionInfo& partition : info->partitions) {
        if (!needsLeader || (leader >= 0 && partition.leader == leader)) {
            served.partitions.push_back(partition.index);
        }
    }
    if (served.partitions.size() == info->partitions.size()) {
        served.label = DraftDelegate::tr("All partitions");
    } else if (!served.partitions.empty()) {
        served.label = DraftDelegate::tr("All on broker %1").arg(leader);
    }
    return served;
}

}  // namespace brokerscope
