#include "ui/models/message/part_opening.h"

#include "core/exchange/document/record_node.h"
#include "core/payloads/payload_framing.h"
#include "core/records/compression/compression_type.h"
#include "core/records/record_formats.h"
#include "core/value/node_lookup.h"
#include "ui/models/message/open_document.h"

#include <algorithm>

namespace brokerscope {
namespace {

class InPlaceOpener {
public:
    InPlaceOpener(OpenDocument& scratch, std::uint64_t from, std::uint64_t to)
        : m_scratch(scratch), m_from(from), m_to(to) {}

    void visit(const NodeRef& node) {
        if (node.kind() == NodeKind::Bytes || node.kind() == NodeKind::Records) {
            open(node);
            return;
        }
        const std::size_t count = node.childCount();
        for (std::size_t i = firstChildEndingAfter(node, m_from); i < count; ++i) {
            const NodeRef child = node.child(i);
            if (!child.isValid() || child.span().offset >= m_to) {
                return;
            }
            visit(child);
        }
    }
    std::vector<NodeRef> takeCompressed() { return std::move(m_compressed); }

private:
    void open(const NodeRef& node) {
        if (!codecOf(m_scratch, node).empty()) {
            m_compressed.push_back(node);
            return;
        }
        const DocumentPart* part = m_scratch.mayOpen(node) ? m_scratch.openNow(node) : nullptr;
        if (part != nullptr && part->tree != nullptr) {
            visit(NodeRef::root(part->tree));
        }
    }

    OpenDocument& m_scratch;
    std::uint64_t m_from;
    std::uint64_t m_to;
    std::vector<NodeRef> m_compressed;
};

}  // namespace

std::string_view codecOf(const OpenDocument& document, const NodeRef& node) {
    if (!document.mayOpen(node) || !node.parent().isValid()) {
        return {};
    }
    const RecordFormats& formats = RecordFormats::embedded();
    const NodeRef parent = node.parent();
    const FieldLayout* owner = parent.field();
    const bool isBatch = owner == &formats.elementField(2);
    const bool isMessage = owner == &formats.elementField(0) || owner == &formats.elementField(1);
    if (isBatch || isMessage) {
        const auto codec = compressionOf(static_cast<int>(parent.findField("attributes")->node().integer));
        if (codec != CompressionType::None) {
            return codec ? compressionName(*codec) : "unknown codec";
        }
    }
    if (!isMessage && owner != &formats.recordsField()) {
        return {};
    }
    const RecordSide side = node.field()->spec->jsonName == "key" ? RecordSide::Key : RecordSide::Value;
    const bool isPayload = document.partOf(node)->topic == nullptr;
    return isPayload && framingOf(recordViewOf(parent), side).isCompressed ? "zlib" : "";
}

const StructurePrefix* prefixAt(const OpenDocument& document, const NodeRef& node, std::uint64_t offset) {
    const DocumentPart* part = document.mayOpen(node) ? document.openedAt(node) : nullptr;
    if (part == nullptr) {
        return nullptr;
    }
    const auto found = std::ranges::find_if(
        part->prefixes, [offset](const StructurePrefix& prefix) { return prefix.span.contains(offset); });
    return found == part->prefixes.end() ? nullptr : &*found;
}

std::vector<NodeRef> openInPlace(OpenDocument& scratch, BufferId buffer, std::uint64_t from, std::uint64_t to) {
    InPlaceOpener opener(scratch, from, to);
    if (const DocumentPart* whole = scratch.wholeOf(buffer)) {
        opener.visit(NodeRef::root(whole->tree));
    }
    return opener.takeCompressed();
}

NodeRoute routeTo(const OpenDocument& document, const NodeRef& node) {
    NodeRoute route;
    for (NodeRef at = node; at.isValid(); at = document.partOf(at)->owner) {
        route.push_back(childPositions(at));
    }
    std::ranges::reverse(route);
    return route;
}

std::optional<NodeRef> followRoute(OpenDocument& document, const NodeRoute& route) {
    NodeRef at = NodeRef::root(document.message());
    for (std::size_t step = 0; step < route.size(); ++step) {
        if (step > 0) {
            document.open(at);
            if (document.mayOpen(at) && !document.wasOpened(at)) {
                return std::nullopt;
            }
            const DocumentPart* part = document.openedAt(at);
            if (part == nullptr || part->tree == nullptr || part->tree->bytes->empty()) {
                return at;
            }
            at = NodeRef::root(part->tree);
        }
        for (const std::size_t position : route[step]) {
            if (position >= at.childCount()) {
                return at;
            }
            at = at.child(position);
        }
    }
    return at;
}

}  // namespace brokerscope
