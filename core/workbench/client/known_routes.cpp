#include "core/workbench/client/known_routes.h"

#include "core/exchange/brokers/node_values.h"
#include "core/schema/definitions/error_codes.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::int16_t kBrokerNotAvailable = 8;

}  // namespace

bool KnownRoutes::attach(const ClusterSettings& settings, const ClusterView& view) {
    if (m_identity == nullptr) {
        m_identity = settings.identity;
        m_initial = view.snapshot;
        if (m_initial != nullptr) {
            learnBrokers(*m_initial);
        }
    }
    return m_identity == settings.identity;
}

void KnownRoutes::learnBrokers(const ClusterSnapshot& metadata) {
    m_controller = metadata.controllerId;
    m_brokers.clear();
    for (const BrokerInfo& broker : metadata.brokers) {
        m_brokers[broker.id] = broker.endpoint;
    }
}

void KnownRoutes::learn(const ClusterSnapshot& metadata) {
    // A broker that is still starting lists none.
    if (!metadata.brokers.empty()) {
        learnBrokers(metadata);
    }
    for (const TopicInfo& topic : metadata.topics) {
        m_topics[topic.name] = topic;
    }
}

void KnownRoutes::learnCoordinator(const ReadItem& item, const NodeRef& coordinator) {
    const auto id = static_cast<std::int32_t>(integerField(coordinator, "nodeId", -1));
    m_coordinators[{item.target, item.key.name}] = id;
    if (id >= 0) {
        m_brokers[id] = {textField(coordinator, "host").value_or(""), portField(coordinator)};
    }
}

std::expected<std::int32_t, std::int16_t> KnownRoutes::leaderOf(const PartitionKey& partition) const {
    const TopicInfo* topic = nullptr;
    if (const auto newer = m_topics.find(partition.name); newer != m_topics.end()) {
        topic = &newer->second;
    } else if (m_initial != nullptr) {
        topic = m_initial->topic(partition.name);
    }
    if (topic == nullptr) {
        return std::unexpected(error_code::kUnknownTopicOrPartition);
    }
    const auto info = std::ranges::lower_bound(topic->partitions, partition.number, {}, &PartitionInfo::index);
    if (info == topic->partitions.end() || info->index != partition.number) {
        return std::unexpected(error_code::kUnknownTopicOrPartition);
    }
    if (!m_brokers.contains(info->leader)) {
        return std::unexpected(error_code::kLeaderNotAvailable);
    }
    return info->leader;
}

std::expected<std::int32_t, std::int16_t> KnownRoutes::brokerOf(const ReadItem& item) const {
    switch (item.target) {
        case TargetKind::PartitionLeader:
            return leaderOf(item.key);
        case TargetKind::Controller:
            return m_brokers.contains(m_controller) ? m_controller : kBootstrapNode;
        case TargetKind::Broker:
            if (m_brokers.contains(item.brokerId)) {
                return item.brokerId;
            }
            return std::unexpected(kBrokerNotAvailable);
        case TargetKind::GroupCoordinator:
        case TargetKind::TransactionCoordinator:
        case TargetKind::ShareCoordinator:
            break;
        default:
            return kBootstrapNode;
    }
    const auto found = m_coordinators.find({item.target, item.key.name});
    if (found != m_coordinators.end() && m_brokers.contains(found->second)) {
        return found->second;
    }
    // No other broker could be the coordinator.
    if (m_brokers.size() == 1) {
        return m_brokers.begin()->first;
    }
    return std::unexpected(error_code::kCoordinatorNotAvailable);
}

// By address, because a request for a broker's id needs the bootstrap server too, which may be the one that is down.
RequestTarget KnownRoutes::targetOf(std::int32_t brokerId) const {
    auto broker = m_brokers.find(brokerId);
    const std::size_t turn = m_anyFailures % (m_brokers.size() + 1);
    if (brokerId == kBootstrapNode && turn > 0 && m_brokers.size() > 1) {
        broker = std::next(m_brokers.begin(), static_cast<std::ptrdiff_t>(turn - 1));
    }
    RequestTarget target;
    target.kind = TargetKind::Any;
    if (broker != m_brokers.end()) {
        target.kind = TargetKind::Address;
        target.address = broker->second;
    }
    return target;
}

}  // namespace brokerscope
