#pragma once

#include "core/schema/schema_registry.h"
#include "core/value/value_tree.h"

#include <memory>

namespace brokerscope {

// Plausibility is a cost in bits: how much it takes to describe the bytes, given what real traffic looks like. Error
// code 0, a small count or a printable name is cheap; an unknown error code, a control character or an unread byte is
// expensive. Costs of different readings of the same bytes can be compared.

// Of a decoded message. Of a large array only the first elements are looked at.
double treeCost(const SchemaRegistry& registry, const std::shared_ptr<const ValueTree>& tree);

// Of bytes without any structure. A reading that costs more explains nothing.
double rawCost(ByteView bytes);

// Of choosing that definition: the APIs of everyday clients are more likely than those between brokers.
double definitionCost(const SchemaRegistry& registry, const MessageSpec& spec);

}  // namespace brokerscope
