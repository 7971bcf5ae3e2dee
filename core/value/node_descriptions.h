#pragma once

#include "core/base/bytes.h"

#include <string>

namespace brokerscope {

// The meaning of nodes that Kafka's wire types cannot express: those of a record's payload. In such a tree every leaf
// is a String, and bytes between the children of a node (punctuation, block counts) are that node's own. `node` is an
// index in ValueTree::nodes. Immutable and thread safe.
class NodeDescriptions {
public:
    virtual ~NodeDescriptions() = default;

    virtual std::string type(std::uint32_t node) const = 0;  // as its schema names it
    virtual std::string json(std::uint32_t node) const = 0;  // on one line
    virtual std::string
    text(std::uint32_t node) const = 0;  // json() without the quotes of a string; empty for a container
    // How the bytes encode it. `span` is the node's tag, its length, or some of its own bytes.
    virtual std::string explanation(std::uint32_t node, const ByteSpan& span) const = 0;
};

}  // namespace brokerscope
