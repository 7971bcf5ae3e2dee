#include "core/exchange/comparison/cluster_differences.h"

#include "core/schema/overlays.h"
#include "core/schema/overlays/nested_rules.h"
#include "core/schema/overlays/struct_rules.h"
#include "core/schema/schema_registry.h"

#include <algorithm>

namespace brokerscope {
namespace {

// "topics[0].partitions[12].name" -> "topics[].partitions[].name"
bool isHostOrPort(const SchemaRegistry& registry, const NodeRef& node) {
    const auto& layouts = node.tree().layouts;
    if (layouts.empty()) {
        return false;
    }
    const std::string path = pathPattern(node.path());
    const auto endpoints = registry.overlays().endpoints(layouts.back()->spec->name);
    return std::ranges::any_of(endpoints, [&path](const EndpointFacts& endpoint) {
        const std::string before = endpoint.structPath.empty() ? std::string() : endpoint.structPath + '.';
        return path == before + endpoint.host || path == before + endpoint.port;
    });
}

bool isAssignedValue(const NodeRef& node) {
    if (node.isNull() || node.isUnread()) {
        return false;
    }
    if (node.kind() == NodeKind::Scalar) {
        return node.node().integer >= 0;
    }
    return node.kind() == NodeKind::String && !node.content().empty();
}

}  // namespace

std::optional<ExpectedDifference> expectedAddress(const SchemaRegistry& registry, const NodeRef& left,
                                                  const NodeRef& right) {
    if (!isAssignedValue(left) || !isAssignedValue(right) || !isHostOrPort(registry, left)) {
        return std::nullopt;
    }
    return ExpectedDifference{.kind = ExpectedDifference::Kind::Address, .why = "each cluster has its own addresses"};
}

std::optional<ExpectedDifference> expectedBetweenClusters(const SchemaRegistry& registry, const NodeRef& left,
                                                          const NodeRef& right) {
    const bool isBrokerId = left.field() != nullptr && fieldEntity(*left.field()->spec) == "brokerId";
    if (isBrokerId && isAssignedValue(left) && isAssignedValue(right)) {
        return ExpectedDifference{.kind = ExpectedDifference::Kind::Id,
                                  .why = "each cluster numbers and selects its own brokers"};
    }
    return expectedAddress(registry, left, right);
}

}  // namespace brokerscope
