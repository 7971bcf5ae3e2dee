#pragma once

#include "core/exchange/comparison/expected_values.h"

namespace brokerscope {

class SchemaRegistry;

// What is expected to differ between the messages of two clusters, beside expectedDifference(). Both nodes are valid. A
// value that stands for none, such as leader -1 or an empty host, is a real difference.

// The host or the port of a broker.
std::optional<ExpectedDifference> expectedAddress(const SchemaRegistry& registry, const NodeRef& left,
                                                  const NodeRef& right);
// Those, and which broker has a role. How many brokers, replicas or offsets there are remains a real difference.
std::optional<ExpectedDifference> expectedBetweenClusters(const SchemaRegistry& registry, const NodeRef& left,
                                                          const NodeRef& right);

}  // namespace brokerscope
