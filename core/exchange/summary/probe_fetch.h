#pragma once

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/exchange.h"
#include "core/schema/definitions/api_keys.h"

namespace brokerscope {

// Whether it is a Fetch of single batches that explain lag. Of our own requests, only those wait for no byte.
inline bool isProbeFetch(const SchemaRegistry& registry, const Exchange& exchange, const Limits& limits) {
    return exchange.internal && exchange.apiKey == api_key::kFetch &&
           integerField(bodyOf(requestTree(registry, exchange, {}, limits)), "minBytes", 1) == 0;
}

}  // namespace brokerscope
