#pragma once

#include "core/exchange/document/nested_opener.h"
#include "core/value/filter/filter_path.h"
#include "core/value/filter/filter_value.h"
#include "core/value/leaf_value.h"

#include <functional>

// Paths in decoded messages. `body` is the message's own structure, so the scope of a path is the caller's affair. All
// comes in wire order.
namespace brokerscope {

// Gets the nodes of a path one by one; true: enough.
using NodeVisitor = std::function<bool(const NodeRef&)>;

// The nodes that were read. A path leads into the bytes that `nested` opens; with `mask`, not into secret ones.
void visitPathNodes(const NodeRef& body, const FilterPath& path, const NodeVisitor& visit,
                    const NestedView& nested = {}, bool mask = false);

// Hands out one value. Error codes and enumerations come with their label, uuids as Kafka prints them, bytes and
// records as base64. True: the visitor has enough. `registry` may be null: then error codes have no label.
bool visitLeaf(const LeafValue& leaf, const SchemaRegistry* registry, const FieldVisitor& visit);

// Hands out the values at the steps, and FilterValue::Unreadable where they lead to what could not be decoded.
void visitPathValues(const NodeRef& body, PathSteps steps, const NestedView& nested, const FieldVisitor& visit);

}  // namespace brokerscope
