#include "core/groups/lag/replica_states.h"
#include <fmt/format.h>

#include "core/base/strings/parse_integer.h"
#include "core/exchange/brokers/coordinator_errors.h"
#include "core/exchange/brokers/node_values.h"
#include "core/groups/lag/lag_status.h"
#include "core/schema/definitions/api_keys.h"
#include "core/storage/consumer_offsets/group_type.h"
#include <algorithm>

namespace brokerscope {
namespace {

bool isUnderReplicated(const PartitionInfo& partition) {
    return partition.inSync.size() < partition.replicas.size();
}

}  // namespace

void ReplicaStates::take(const SchemaRegistry& registry, const Exchange& exchange, const SchemaChoice& choice,
                         const Limits& limits) {
    if (exchange.apiKey != api_key::kMetadata && exchange.apiKey != api_key::kDescribeConfigs) {
        return;
    }
    const NodeRef response = bodyOf(responseTree(registry, exchange, choice, limits));
    if (exchange.apiKey == api_key::kMetadata) {
        m_cluster = snapshotFromMetadata(response);
        noteShrunkTopics();
        if (const TopicInfo* topic = m_cluster.topic(kOffsetsTopic)) {
            m_offsetsPartitions = topic->partitions;
        } else if (!m_cluster.topics.empty() && !hasShrunkIsr()) {
            m_offsetsPartitions.clear();  // it is asked for only while other topics lack replicas
        }
    }
    for (const NodeRef& result : elementsField(response, "results")) {
        for (const NodeRef& config : elementsField(result, "configs")) {
            const std::string topic = textField(result, "resourceName").value_or("");
            if ((topic == kOffsetsTopic || m_shrunk.contains(topic)) && textField(config, "name") == kMinIsrSetting) {
                const std::string value = textField(config, "value").value_or("");
                std::int32_t& minInSync = topic == kOffsetsTopic ? m_minInSync : m_shrunk[topic].minInSync;
                minInSync = leadingInteger<std::int32_t>(value).value_or(minInSync);
            }
        }
    }
}

void ReplicaStates::noteShrunkTopics() {
    constexpr std::size_t kMaxShrunkTopics = 1'000;
    for (const TopicInfo& topic : m_cluster.topics) {
        m_shrunk.erase(topic.name);
        const auto worst =
            std::ranges::min_element(topic.partitions, {}, [](const PartitionInfo& one) { return one.inSync.size(); });
        if (worst != topic.partitions.end() && isUnderReplicated(*worst) && topic.name != kOffsetsTopic &&
            m_shrunk.size() < kMaxShrunkTopics) {
            m_shrunk[topic.name] = {static_cast<std::size_t>(worst - topic.partitions.begin()),
                                    static_cast<std::int32_t>(worst->inSync.size())};
        }
    }
}

std::vector<std::string> ReplicaStates::topicsToDescribe() const {
    std::vector topics{std::string(kOffsetsTopic)};
    std::ranges::transform(m_shrunk, std::back_inserter(topics), [](const auto& one) { return one.first; });
    return topics;
}

bool ReplicaStates::hasShrunkIsr() const {
    return std::ranges::any_of(m_cluster.topics, [](const TopicInfo& topic) {
        return std::ranges::any_of(topic.partitions, isUnderReplicated);
    });
}

void ReplicaStates::addTo(GroupOffsets& group) const {
    std::shared_ptr<ShrunkIsr> isr;
    if (!m_offsetsPartitions.empty()) {
        const auto index = groupPartition(group.group, static_cast<std::int32_t>(m_offsetsPartitions.size()));
        if (const PartitionInfo& own = m_offsetsPartitions[static_cast<std::size_t>(index)]; isUnderReplicated(own)) {
            isr = std::make_shared<ShrunkIsr>(ShrunkIsr{.inSync = static_cast<std::int32_t>(own.inSync.size()),
                                                        .missing = {own.replicas.begin(), own.replicas.end()},
                                                        .minInSync = m_minInSync});
            std::ranges::for_each(own.inSync, [&isr](std::int32_t id) { isr->missing.erase(id); });
        }
    }
    for (const PartitionOffsets& offsets : group.partitions) {
        if (const auto shrunk = m_shrunk.find(offsets.topic);
            shrunk != m_shrunk.end() && shrunk->second.inSync < shrunk->second.minInSync) {
            isr = isr != nullptr ? isr : std::make_shared<ShrunkIsr>(ShrunkIsr{.minInSync = 0});
            isr->topicsBelowMin[offsets.topic] =
                fmt::format("{}-{} is below its min.insync.replicas of {}: its ISR has shrunk to {}", offsets.topic,
                            shrunk->second.partition, shrunk->second.minInSync, shrunk->second.inSync);
        }
    }
    for (PartitionOffsets& offsets : group.partitions) {
        offsets.commitIsr = isr;
        const TopicInfo* topic = m_cluster.topic(offsets.topic);
        if (const auto index = static_cast<std::size_t>(offsets.partition);
            topic != nullptr && index < topic->partitions.size()) {
            std::ranges::copy_if(topic->partitions[index].replicas,
                                 std::inserter(group.offlineBrokers, group.offlineBrokers.end()),
                                 [this](std::int32_t id) { return m_cluster.broker(id) == nullptr; });
        }
    }
}

}  // namespace brokerscope
