#include "core/exchange/summary/fetched_records.h"

#include "core/exchange/brokers/node_values.h"
#include "core/schema/definitions/api_keys.h"
#include <algorithm>

namespace brokerscope {
namespace {

bool isTopic(const NodeRef& topic, const Exchange& exchange, const TopicNames& names, std::string_view wanted) {
    if (const auto name = textField(topic, "topic")) {
        return *name == wanted;
    }
    const Uuid id = uuidField(topic, "topicId");
    auto name = exchange.topicNames != nullptr ? exchange.topicNames->name(id) : std::nullopt;
    if (!name) {
        name = names.name(id);
    }
    return name == wanted;
}

}  // namespace

void visitFetchedRecords(const SchemaRegistry& registry, const Exchange& exchange, const TopicNames& names,
                         std::string_view topic, const std::function<void(std::int32_t partition, ByteView set)>& take,
                         const SchemaChoice& choice, const Limits& limits) {
    if (exchange.apiKey != api_key::kFetch || exchange.response == nullptr) {
        return;
    }
    const auto tree = responseTree(registry, exchange, choice, limits);
    for (const NodeRef& told : elementsField(bodyOf(tree), "responses")) {
        if (!isTopic(told, exchange, names, topic)) {
            continue;
        }
        for (const NodeRef& partition : elementsField(told, "partitions")) {
            const std::optional<NodeRef> set = partition.findField("records");
            if (set && !set->isNull()) {
                take(static_cast<std::int32_t>(integerField(partition, "partitionIndex", -1)), set->content());
            }
        }
    }
}

std::optional<std::int64_t> requestedOffset(const SchemaRegistry& registry, const Exchange& exchange,
                                            const TopicNames& names, std::string_view topic, std::int32_t partition,
                                            const SchemaChoice& choice, const Limits& limits) {
    const auto tree = requestTree(registry, exchange, choice, limits);
    for (const NodeRef& requested : elementsField(bodyOf(tree), "topics")) {
        if (!isTopic(requested, exchange, names, topic)) {
            continue;
        }
        for (const NodeRef& one : elementsField(requested, "partitions")) {
            if (integerField(one, "partition", -1) == partition) {
                return integerField(one, "fetchOffset", -1);
            }
        }
    }
    return std::nullopt;
}

bool hasFetchedTopic(const NodeRef& body, const Exchange& exchange, std::string_view topic) {
    static const TopicNames kNoNames;
    return std::ranges::any_of(elementsField(body, "responses"),
                               [&](const NodeRef& one) { return isTopic(one, exchange, kNoNames, topic); });
}

}  // namespace brokerscope
