#include "core/investigation/delivery/topic_logs.h"

#include "core/exchange/brokers/node_values.h"

#include <algorithm>

namespace brokerscope {

void TopicLogs::observeMetadata(const ObservedExchange& seen) {
    const std::string clusterId = textField(seen.response, "clusterId").value_or("");
    boundedEntry(m_clusterIds, {seen.exchange.broker.host, seen.exchange.broker.port}) = clusterId;
    for (const NodeRef& broker : elementsField(seen.response, "brokers")) {
        boundedEntry(m_clusterIds, {textField(broker, "host").value_or(""), portField(broker)}) = clusterId;
    }
    for (const NodeRef& topic : elementsField(seen.response, "topics")) {
        if (const Uuid id = uuidField(topic, "topicId"); !id.isZero()) {
            numberOf(seen.exchange, textField(topic, "name").value_or(""), id);
        }
    }
}

std::uint64_t TopicLogs::numberOf(const Exchange& exchange, const std::string& name, const Uuid& id) {
    constexpr std::size_t kMaxLogsPerName = 16;
    constexpr std::size_t kMaxNames = 100'000;
    const auto cluster = m_clusterIds.find({exchange.broker.host, exchange.broker.port});
    const std::string_view clusterId = cluster != m_clusterIds.end() ? cluster->second : std::string_view();
    std::vector<Log>& logs = boundedEntry(m_logs, name, kMaxNames);
    auto log = id.isZero() ? logs.end() : std::ranges::find(logs, id, &Log::topicId);
    if (log == logs.end()) {
        log = std::ranges::find_if(logs, [&](const Log& one) {
            return (id.isZero() || one.topicId.isZero()) &&
                   (clusterId.empty() || one.clusterId.empty() || one.clusterId == clusterId);
        });
    }
    if (log == logs.end()) {
        logs.resize(std::min(logs.size(), kMaxLogsPerName - 1));
        log = logs.insert(logs.end(), Log{{}, {}, ++m_count});
    }
    if (log->clusterId.empty()) {
        log->clusterId = clusterId;
    }
    if (!id.isZero()) {
        log->topicId = id;
    }
    std::rotate(logs.begin(), log, std::next(log));
    return logs.front().number;
}

}  // namespace brokerscope
