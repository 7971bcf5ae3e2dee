#pragma once

#include "core/value/node_ref.h"

#include <vector>

namespace brokerscope {

// The fields that identify an element of an array, in wire order; empty: it has none. A topic's id is left out where
// its name is there too.
std::vector<NodeRef> elementKey(const NodeRef& element);
// The field that summarizes an element, such as a setting's value; invalid: it has none.
NodeRef elementValue(const NodeRef& element);

}  // namespace brokerscope
