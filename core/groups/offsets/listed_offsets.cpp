#include "core/groups/offsets/listed_offsets.h"

#include "core/exchange/brokers/node_values.h"

namespace brokerscope {
namespace {

// v0: a list of segment offsets, the one at or before the time first.
std::int64_t oldStyleOffset(const NodeRef& partition) {
    const std::vector<NodeRef> offsets = elementsField(partition, "oldStyleOffsets");
    return offsets.empty() ? -1 : offsets.front().node().integer;
}

}  // namespace

std::map<std::string, std::map<std::int32_t, ListedOffset>> listedOffsets(const SchemaRegistry& registry,
                                                                          const Exchange& exchange,
                                                                          const SchemaChoice& choice,
                                                                          const Limits& limits) {
    std::map<std::string, std::map<std::int32_t, ListedOffset>> listed;
    const NodeRef body = bodyOf(responseTree(registry, exchange, choice, limits));
    for (const NodeRef& told : elementsField(body, "topics")) {
        auto& topic = listed[textField(told, "name").value_or(std::string())];
        for (const NodeRef& partition : elementsField(told, "partitions")) {
            const auto index = static_cast<std::int32_t>(integerField(partition, "partitionIndex", -1));
            const std::int64_t offset = integerField(partition, "offset", -1);
            topic[index] = {static_cast<std::int16_t>(integerField(partition, "errorCode", 0)),
                            exchange.apiVersion == 0 ? oldStyleOffset(partition) : offset};
        }
    }
    return listed;
}

std::map<std::int32_t, ListedOffset> listedOffsets(const SchemaRegistry& registry, const Exchange& exchange,
                                                   const SchemaChoice& choice, const Limits& limits,
                                                   const std::string& topic) {
    return listedOffsets(registry, exchange, choice, limits)[topic];
}

}  // namespace brokerscope
