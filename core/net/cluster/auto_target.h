#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/net/cluster/request_target.h"
#include "core/schema/schema_registry.h"
#include "core/value/node_ref.h"

namespace brokerscope {

// Where a request belongs by the overlay's routing facts and its own first key, topic and partition; TargetKind::Any
// where the API or the fields do not say. `body` is the request's body at `version`; invalid: none.
RequestTarget autoTarget(const SchemaRegistry& registry, int apiKey, int version, const NodeRef& body);

// The topic that a route names: by its name, else by its id as text. Null: the cluster has none such.
const TopicInfo* routedTopic(const ClusterSnapshot& cluster, const std::string& nameOrId);

}  // namespace brokerscope
