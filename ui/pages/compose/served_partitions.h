#pragma once

#include "core/workbench/workbench.h"
#include "ui/forms/draft_delegate.h"

namespace brokerscope {

// The partitions of `topic`, a name or id in the request `body`, that can go into one request to `target`. For an API
// that partition leaders serve, an automatic target is the leader of the request's first partition.
ServedPartitions partitionsOnTarget(const SchemaRegistry& registry, const ClusterSnapshot& cluster, const NodeRef& body,
                                    const NodeRef& topic, const RequestTarget& target);

}  // namespace brokerscope
