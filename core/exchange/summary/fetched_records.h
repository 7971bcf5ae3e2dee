#pragma once

#include "core/exchange/exchange.h"
#include "core/exchange/topic_names.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>

namespace brokerscope {

// Gives the record sets of `topic` that a Fetch answer brought: partition index and the set, which is borrowed within
// the call. Topic ids (from version 13) are resolved by the exchange's names, else by `names`; those without a name are
// no answer about `topic`. Exchanges of other APIs, and those without an answer, give nothing.
void visitFetchedRecords(const SchemaRegistry& registry, const Exchange& exchange, const TopicNames& names,
                         std::string_view topic, const std::function<void(std::int32_t partition, ByteView set)>& take,
                         const SchemaChoice& choice, const Limits& limits);

// The offset from which that Fetch asks for a partition of `topic`. Nothing: the request does not name the partition.
std::optional<std::int64_t> requestedOffset(const SchemaRegistry& registry, const Exchange& exchange,
                                            const TopicNames& names, std::string_view topic, std::int32_t partition,
                                            const SchemaChoice& choice, const Limits& limits);

// Whether `body`, the response of that Fetch, has partitions of the topic.
bool hasFetchedTopic(const NodeRef& body, const Exchange& exchange, std::string_view topic);

}  // namespace brokerscope
