#pragma once

#include "core/value/node_ref.h"

#include <optional>
#include <string_view>
#include <vector>

namespace brokerscope {

class OpenDocument;
struct StructurePrefix;

// "gzip" for the bytes of a compressed batch, legacy message or payload, which open into a buffer of their own. Empty
// for any other node.
std::string_view codecOf(const OpenDocument& document, const NodeRef& node);

// The version or type before the structure that was opened in the node's bytes, if it has the byte at `offset`. It has
// no node of its own. Else null.
const StructurePrefix* prefixAt(const OpenDocument& document, const NodeRef& node, std::uint64_t offset);

// Opens all that overlaps the bytes [from, to) of a buffer, down to the fields, in a scratch copy of a document. It
// never decompresses, and returns the compressed nodes that it met, in wire order.
std::vector<NodeRef> openInPlace(OpenDocument& scratch, BufferId buffer, std::uint64_t from, std::uint64_t to);

// The way to a node that holds in every copy of a document: child positions in the message, then in each part that is
// opened on the way.
using NodeRoute = std::vector<std::vector<std::size_t>>;
NodeRoute routeTo(const OpenDocument& document, const NodeRef& node);
// The node of a route, or the last one on the way that exists. It opens the parts on the way, and returns nothing while
// one is being opened: call it again after OpenDocument::opened().
std::optional<NodeRef> followRoute(OpenDocument& document, const NodeRoute& route);

}  // namespace brokerscope
