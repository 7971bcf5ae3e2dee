#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/schema/schema_registry.h"

namespace brokerscope {

// A note where one broker of the cluster can serve only a part of the request: it names partitions of several leaders,
// or lists groups or transactions. `body` may be invalid.
std::optional<Diagnostic> coverageNote(const SchemaRegistry& registry, int apiKey, int version, const NodeRef& body,
                                       const ClusterSnapshot& cluster);

}  // namespace brokerscope
