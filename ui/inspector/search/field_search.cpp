#include "ui/inspector/search/field_search.h"

#include "core/schema/definitions/default_value.h"
#include "ui/models/message/hidden_bytes.h"
#include "ui/models/message/open_document.h"

namespace brokerscope {
namespace {

constexpr std::size_t kMaxCachedNames = 10'000;  // the keys of JSON payloads may all differ

bool isDecodedWhole(const DocumentPart& part) {
    if (part.tree == nullptr || (part.buffer != part.parent->buffer && !isDecompressedWhole(&part))) {
        return false;
    }
    return part.kind != PartKind::Payload || part.tree->diagnostics.empty();
}

}  // namespace

FieldSearch::FieldSearch(const SearchQuery& query, const CancelToken& cancel, SearchProgress* progress)
    : SearchWalk(query, cancel, progress)
    , m_text(query.text.toStdString())
    , m_number(query.mode == SearchMode::Value ? parseInteger(query.text.trimmed().toStdString()) : std::nullopt) {}

bool FieldSearch::walkBuffer(OpenDocument& document, const DocumentPart& whole) {
    return visit(document, NodeRef::root(whole.tree));
}

bool FieldSearch::visit(OpenDocument& document, const NodeRef& node) {
    if (node.kind() == NodeKind::Gap) {
        countSkipped(document, document.partOf(node)->owner);
    }
    const bool isClosed = node.kind() == NodeKind::Bytes || node.kind() == NodeKind::Records;
    const Opened opened = isClosed && document.mayOpen(node) ? open(document, node, cancel()) : Opened();
    const bool isDecoded = opened.part != nullptr && isDecodedWhole(*opened.part);
    if (opened.part != nullptr && !isDecoded) {
        countSkipped(document, node);
    }
    // The values of decoded bytes are those of their fields.
    const bool mayMatch = query().mode == SearchMode::Field || !isDecoded;
    if (query().backwards) {
        return visitContent(document, node, opened) || (mayMatch && take(document, node));
    }
    return (mayMatch && take(document, node)) || visitContent(document, node, opened);
}

bool FieldSearch::visitContent(OpenDocument& document, const NodeRef& node, const Opened& opened) {
    if (opened.part == nullptr || opened.part->tree == nullptr) {
        return (query().mode == SearchMode::Value || !isNumberArray(node)) && visitChildren(document, node);
    }
    if (opened.part->buffer != buffer().id) {
        return enterBuffer(*opened.document, *opened.part);
    }
    return visit(*opened.document, NodeRef::root(opened.part->tree));
}

bool FieldSearch::take(const OpenDocument& document, const NodeRef& node) {
    const bool isSought = query().mode == SearchMode::Value ? hasValue(document, node) : isNamed(node);
    if (!isSought || !isInPass(node.span().offset)) {
        return false;
    }
    if (query().mode == SearchMode::Value && holdsHidden(document, node)) {
        return false;
    }
    return addHit(document, {buffer().id, node.span().offset, 0}, node, node);
}

bool FieldSearch::hasValue(const OpenDocument& document, const NodeRef& node) const {
    const NodeKind kind = node.kind();
    if (kind == NodeKind::Bytes && !node.isUnread() && !node.isNull()) {
        return asText(node.content()).find(m_text) != std::string_view::npos && codecOf(document, node).empty();
    }
    const bool isNumber = kind == NodeKind::Scalar || kind == NodeKind::Size;
    if (node.isUnread() || (!isNumber && kind != NodeKind::String && kind != NodeKind::Uuid)) {
        return false;
    }
    // A number is that very number, but a string may have its digits within it.
    const bool isReal = node.field() != nullptr && node.field()->type == FieldType::Float64;
    if (isNumber && m_number && !isReal) {
        return node.node().integer == *m_number;
    }
    return query().texts && query().texts->value(node).contains(query().text, Qt::CaseInsensitive);
}

bool FieldSearch::isNamed(const NodeRef& node) {
    if (node.field() == nullptr || node.elementIndex() >= 0) {
        return false;
    }
    if (m_names.size() >= kMaxCachedNames) {
        m_names.clear();
    }
    const auto [entry, isNew] = m_names.try_emplace(node.name(), false);
    if (isNew) {
        entry->second = QString::fromStdString(entry->first).contains(query().text, Qt::CaseInsensitive);
    }
    return entry->second;
}

}  // namespace brokerscope
