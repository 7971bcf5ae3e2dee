#include "core/investigation/detectors/new_partitions.h"

#include "core/exchange/brokers/node_values.h"
#include "core/schema/definitions/error_codes.h"

namespace brokerscope {
namespace {

constexpr std::size_t kMaxGrowingTopics = 100'000;
constexpr std::size_t kMaxGrowthSteps = 20;

}  // namespace

void NewPartitions::observe(const ObservedExchange& metadata) {
    const bool hasListedBefore = m_hasListedAll && m_lister == metadata.clientId;
    for (const NodeRef& entry : elementsField(metadata.response, "topics")) {
        const std::int64_t error = integerField(entry, "errorCode", 0);
        const auto name = textField(entry, "name");
        if (!name || (error != 0 && error != error_code::kUnknownTopicOrPartition) ||
            m_topics.size() >= kMaxGrowingTopics) {
            continue;
        }
        const auto partitions = static_cast<std::int64_t>(elementsField(entry, "partitions").size());
        Topic& topic = m_topics.try_emplace(*name, Topic{hasListedBefore ? 0 : partitions}).first->second;
        if (partitions > topic.partitions && topic.addedMs.size() < kMaxGrowthSteps) {
            topic.addedMs[topic.partitions] = metadata.doneMs;
            topic.partitions = partitions;
        }
    }
    if (const auto asked = metadata.request.findField("topics"); asked && asked->isNull()) {
        m_hasListedAll = true;
        m_lister = metadata.clientId;
    }
}

bool NewPartitions::isNewSince(const std::string& topic, std::int32_t partition, std::int64_t timeMs) const {
    const auto known = m_topics.find(topic);
    if (known == m_topics.end()) {
        return false;
    }
    const auto later = known->second.addedMs.upper_bound(partition);
    return later != known->second.addedMs.begin() && std::prev(later)->second > timeMs;
}

}  // namespace brokerscope
