#include "ui/models/draft/draft_nodes.h"

#include "core/exchange/document/nested_opener.h"
#include "core/records/record_trees.h"
#include "core/value/node_lookup.h"

namespace brokerscope {
namespace {

bool areMessagesPlain(BatchShape shape) {
    return shape == BatchShape::Messages0 || shape == BatchShape::Messages1;
}

bool isRecordRow(const DraftRow& row) {
    return row.kind == RowKind::Element && row.structure == &recordFormSpec();
}

// Of a record set, or of the records of a batch: both have one array.
NodeRef listOfPart(const NodeRef& root) {
    return root.isValid() ? root.child(0) : NodeRef();
}

DraftRow* childRowNamed(DraftRows& rows, DraftRow& row, std::string_view name) {
    const auto& children = rows.childrenOf(row);
    const auto found = std::ranges::find(children, name, [](const auto& child) { return child->field->jsonName; });
    return found != children.end() ? found->get() : nullptr;
}

// The element of the part's array that a node lies in; invalid: none.
NodeRef listElementAround(NodeRef node) {
    while (node.isValid() && childPositions(node).size() > 2) {
        node = node.parent();
    }
    return node.isValid() && node.elementIndex() >= 0 ? node : NodeRef();
}

}  // namespace

void DraftNodes::openBelow(const DraftRow& row) const {
    if (row.structure == &recordFormSpec() || (hasEmbedded(row) && isStructure(row))) {
        nodeOf(*row.children.back());
        return;
    }
    for (const auto& child : row.children) {
        if (!child->children.empty()) {
            openBelow(*child);
        }
    }
}

NodeRef DraftNodes::openedRoot(const NodeRef& node) const {
    const DocumentPart* part = node.isValid() ? m_draft.document->opened()->openNow(node) : nullptr;
    return part != nullptr ? NodeRef::root(part->tree) : NodeRef();
}

NodeRef DraftNodes::nodeOf(const DraftRow& row) const {
    if (row.kind == RowKind::Section) {
        const NodeRef frame = NodeRef::root(m_draft.document->preview());
        const std::size_t part = row.isHeader ? 1 : 2;
        return frame.isValid() && frame.childCount() > part ? frame.child(part) : NodeRef();
    }
    if (isBatch(row) || isInBatchRow(row)) {
        return nodeInBatch(row);
    }
    if (hasEmbedded(*row.parent)) {
        return embeddedNodeOf(row);
    }
    const NodeRef above = nodeOf(*row.parent);
    if (!above.isValid()) {
        return {};
    }
    if (row.kind == RowKind::Element) {
        return above.child(row.position);
    }
    if (row.kind == RowKind::Field) {
        return above.findField(row.field->jsonName).value_or(NodeRef());
    }
    const DraftTag* tag = m_draft.rows->unknownTag(row);
    for (std::size_t i = 0; i < above.childCount(); ++i) {
        const NodeRef child = above.child(i);
        const bool isTag = child.kind() == NodeKind::UnknownTag && tag != nullptr && child.node().integer == tag->tag;
        if (row.kind == RowKind::Tags ? child.kind() == NodeKind::Tags : isTag) {
            return child;
        }
    }
    return {};
}

// The version stands before the structure, and has no node in the document.
NodeRef DraftNodes::embeddedNodeOf(const DraftRow& row) const {
    const NodeRef field = nodeOf(*row.parent);
    if (!field.isValid() || row.field == nullptr || field.content().size() < sizeof(std::int16_t)) {
        return {};
    }
    const ByteSpan version{BufferId::Main, contentSpan(field).offset, sizeof(std::int16_t)};
    const NodeRef root = row.position == 0
                             ? NodeRef::root(decodeWithin(embeddedVersionLayout(), field.tree().bytes, version))
                             : openedRoot(field);
    return root.isValid() ? root.findField(row.field->jsonName).value_or(NodeRef()) : NodeRef();
}

// A wrong length may leave a row without a node: these are the bytes as a broker would read them.
NodeRef DraftNodes::nodeInBatch(const DraftRow& row) const {
    const BatchShape shape = m_draft.shapeOf(row);
    if (isBatch(row)) {
        const NodeRef field = nodeOf(*row.parent);
        const NodeRef entries = listOfPart(openedRoot(field));
        if (!entries.isValid()) {
            return {};
        }
        std::uint64_t offset = contentSpan(field).offset;
        for (std::size_t i = 0; i < row.position; ++i) {
            offset += encodedBatch(*m_draft.rows->structureOf(*row.parent->children[i])).size();
        }
        const NodeRef entry = entries.child(firstChildEndingAfter(entries, offset));
        return entry.isValid() && entry.span().offset == offset ? entry : NodeRef();
    }
    const NodeRef above = nodeOf(isRecordRow(row) ? *row.embedding : *row.parent);
    if (!above.isValid() || !isInShape(*row.field, shape)) {
        return {};
    }
    if (isRecordRow(row) && areMessagesPlain(shape)) {
        return above.parent().child(static_cast<std::size_t>(above.elementIndex()) + row.position);
    }
    if (isRecordRow(row)) {
        const auto content = above.findField(shape == BatchShape::Batch ? "records" : "value");
        const NodeRef records = listOfPart(openedRoot(content.value_or(NodeRef())));
        return records.isValid() ? records.child(row.position) : NodeRef();
    }
    if (row.kind == RowKind::Element) {
        return above.child(row.position);
    }
    const bool isOfFirstMessage = areMessagesPlain(shape) && row.structure == &recordFormSpec();
    if (isMoreSpec(row.structure) || shape == BatchShape::Raw || isOfFirstMessage) {
        return above;
    }
    return above.findField(wireNameOf(*row.field, shape)).value_or(NodeRef());
}

DraftRow* DraftNodes::rowOf(const NodeRef& node) const {
    const OpenDocument* opened = m_draft.document->opened().get();
    const DocumentPart* part = opened != nullptr ? opened->partOf(node) : nullptr;
    if (part == nullptr || part->parent == nullptr) {
        DraftRow* row = m_draft.rows->find(node.path());
        const bool isTagSection = row != nullptr && node.kind() == NodeKind::Tags && m_draft.rows->childCount(*row) > 0;
        return isTagSection && row->children.back()->kind == RowKind::Tags ? row->children.back().get() : row;
    }
    if (part->kind == PartKind::Structure) {
        DraftRow* row = m_draft.rows->find(opened->fullPath(node));
        return row != nullptr ? row : rowOf(part->owner);
    }
    if (part->kind != PartKind::RecordSet && part->kind != PartKind::Records) {
        return rowOf(part->owner);
    }
    const DocumentPart* set = part->parent->parent != nullptr ? part->parent : part;
    DraftRow* field = rowOf(set->owner);
    return field != nullptr ? rowInBatch(*field, node) : nullptr;
}

DraftRow* DraftNodes::rowInBatch(DraftRow& field, const NodeRef& node) const {
    const DocumentPart& part = *m_draft.document->opened()->partOf(node);
    const bool isInner = part.parent->parent != nullptr;
    const NodeRef entry = listElementAround(isInner ? part.owner : node);
    DraftRow* row = nullptr;
    std::int64_t firstEntry = 0;
    for (const auto& batch : m_draft.rows->childrenOf(field)) {
        if (const NodeRef own = nodeOf(*batch);
            own.isValid() && entry.isValid() && own.elementIndex() <= entry.elementIndex()) {
            row = batch.get();
            firstEntry = own.elementIndex();
        }
    }
    if (row == nullptr || m_draft.shapeOf(*row) == BatchShape::Raw) {
        return row != nullptr ? row : &field;
    }
    const BatchShape shape = m_draft.shapeOf(*row);
    const NodeRef element = listElementAround(node);
    if (element.isValid() && (isInner || areMessagesPlain(shape))) {
        const auto& records = m_draft.rows->childrenOf(*childRowNamed(*m_draft.rows, *row, "records"));
        const auto position = static_cast<std::size_t>(element.elementIndex() - (isInner ? 0 : firstEntry));
        row = position < records.size() ? records[position].get() : row;
    }
    if (!element.isValid() || element == node) {
        return row;
    }
    const std::string path = node.path().substr(std::min(node.path().size(), element.path().size() + 1));
    const std::string prefix = m_draft.rows->path(*row) + '.';
    for (const std::string& name : {path, "more." + path}) {
        if (DraftRow* found = m_draft.rows->find(prefix + name); found != nullptr && m_draft.isInVersion(*found)) {
            return found;
        }
    }
    // These two have other names on the wire.
    return childRowNamed(*m_draft.rows, *row, isRecordRow(*row) ? "timestamp" : "records");
}

}  // namespace brokerscope
