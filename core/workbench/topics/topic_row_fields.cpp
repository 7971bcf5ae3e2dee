#include "core/workbench/topics/topic_row_fields.h"

#include "core/base/strings/nearest_name.h"
#include "core/payloads/payload_decoder.h"
#include "core/records/record_trees.h"
#include "core/value/filter/path_values.h"

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

using Fields = const TopicRowFields&;
using Visitor = const FieldVisitor&;

struct RowColumn {
    const char* name;
    FilterKind kind;
    const char* about;
    void (*visit)(Fields, Visitor);
};

void visitPieceText(Fields fields, PieceText text, Visitor visit) {
    if (text.size > 0) {
        visit({fields.piece().text(text), {}});
    }
}

const TopicBatch& batchOf(Fields fields) {
    return fields.piece().batchOf(fields.row());
}

constexpr std::array kRowColumns{
    RowColumn{"partition", FilterKind::Integer, "partition number",
              [](Fields f, Visitor v) {
                  v({std::int64_t{batchOf(f).partition}, {}});
              }},
    RowColumn{"offset", FilterKind::Integer, "record offset",
              [](Fields f, Visitor v) {
                  v({f.row().offset, {}});
              }},
    RowColumn{"time", FilterKind::Time, "record timestamp",
              [](Fields f, Visitor v) {
                  if (f.row().timestamp >= 0) {
                      v({f.row().timestamp, {}});
                  }
              }},
    RowColumn{"type", FilterKind::Text, "record type of an internal topic, or of a control record",
              [](Fields f, Visitor v) {
                  const std::string number = std::to_string(f.row().typeId);
                  if (f.row().typeId >= 0 && !v({std::string_view(f.piece().typeOf(f.row())), {}})) {
                      v({std::string_view(number), {}});
                  }
              }},
    RowColumn{"group", FilterKind::Text, "group that the record refers to",
              [](Fields f, Visitor v) { visitPieceText(f, f.row().group, v); }},
    RowColumn{"topic", FilterKind::Text, "topic that the record refers to",
              [](Fields f, Visitor v) { f.visitTopics(v); }},
    RowColumn{"member", FilterKind::Text, "member that the record refers to",
              [](Fields f, Visitor v) { visitPieceText(f, f.row().member, v); }},
    RowColumn{"about", FilterKind::Text, "summary of the key",
              [](Fields f, Visitor v) { visitPieceText(f, f.row().about, v); }},
    RowColumn{"says", FilterKind::Text, "start of the value",
              [](Fields f, Visitor v) {
                  if (f.row().info.size == 0 || !v({f.piece().text(f.row().info), {}})) {
                      visitPieceText(f, f.row().says, v);
                  }
              }},
    RowColumn{"tombstone", FilterKind::Flag, "the record deletes its key",
              [](Fields f, Visitor v) {
                  v({f.row().isTombstone, {}});
              }},
    RowColumn{"control", FilterKind::Flag, "written by brokers, never delivered to consumers",
              [](Fields f, Visitor v) {
                  v({batchOf(f).isControl, {}});
              }},
    RowColumn{"transactional", FilterKind::Flag, "part of a transaction, or its marker",
              [](Fields f, Visitor v) {
                  v({batchOf(f).isTransactional, {}});
              }},
    RowColumn{"producer", FilterKind::Integer, "producer id",
              [](Fields f, Visitor v) {
                  if (batchOf(f).producerId >= 0) {
                      v({batchOf(f).producerId, {}});
                  }
              }},
    RowColumn{"faulty", FilterKind::Flag, "the record is malformed or its batch is corrupt",
              [](Fields f, Visitor v) {
                  v({f.row().isFaulty || batchOf(f).isFaulty, {}});
              }},
    RowColumn{"size", FilterKind::Size, "total size of key and value",
              [](Fields f, Visitor v) {
                  v({std::int64_t{std::max(f.row().keySize, 0)} + std::max(f.row().valueSize, 0), {}});
              }},
    RowColumn{"key", FilterKind::Text, "key as text", [](Fields f, Visitor v) { f.content().visitKey(v); }},
    RowColumn{"value", FilterKind::Text, "value as text", [](Fields f, Visitor v) { f.content().visitValue(v); }},
    RowColumn{"header", FilterKind::Text, "record headers, as name:value",
              [](Fields f, Visitor v) { f.content().visitHeaders(v); }},
    RowColumn{"text", FilterKind::Text, "key, value and headers",
              [](Fields f, Visitor v) { f.content().visitText(v); }}};

// Definitions of records mostly lack entity types.
bool namesTopic(const FieldSpec& field) {
    constexpr std::array<std::string_view, 4> kNames{"topic", "topicName", "subscribedTopicNames", "sourceTopics"};
    return field.entityType == "topicName" || std::ranges::find(kNames, field.jsonName) != kNames.end();
}

bool visitTopicsBelow(const NodeRef& node, const TopicNameOf& nameOf, Visitor visit) {
    if (node.kind() == NodeKind::String && node.field() != nullptr && namesTopic(*node.field()->spec)) {
        return visit({asText(node.content()), {}});
    }
    if (node.kind() == NodeKind::Uuid && nameOf && !node.isUnread()) {
        const auto name = nameOf(Uuid::fromBytes(node.content()));
        return name && visit({std::string_view(*name), {}});
    }
    for (std::size_t i = 0; i < node.childCount(); ++i) {
        if (visitTopicsBelow(node.child(i), nameOf, visit)) {
            return true;
        }
    }
    return false;
}

bool isOfRecord(const FilterPath& path) {
    return path.scope == PathScope::Message && path.steps.size() > 1 &&
           (path.steps.front().name == "key" || path.steps.front().name == "value");
}

// The first test of a path that no record can have.
const FilterPath* wrongPath(const FilterNode& node) {
    for (const FilterNode& child : node.children) {
        if (const FilterPath* wrong = wrongPath(child)) {
            return wrong;
        }
    }
    const bool isPath = node.kind == FilterNode::Kind::Test && !node.test.column;
    return isPath && !isOfRecord(node.test.path) ? &node.test.path : nullptr;
}

}  // namespace

FilterVocabulary topicRowVocabulary(const ZoneOffset& zone) {
    FilterVocabulary vocabulary;
    vocabulary.zone = zone;
    for (const RowColumn& column : kRowColumns) {
        vocabulary.columns.push_back({column.name, column.kind, column.about});
    }
    vocabulary.hasMessagePaths = true;
    return vocabulary;
}

Result<Filter> parseRowFilter(std::string_view text, const TopicRowContext& context) {
    auto filter = Filter::parse(text, topicRowVocabulary(context.zone));
    const FilterPath* wrong = filter && filter->root() != nullptr ? wrongPath(*filter->root()) : nullptr;
    if (wrong == nullptr) {
        return filter;
    }
    const std::string name = wrong->toString();
    std::vector<std::string> names;
    std::ranges::transform(kRowColumns, std::back_inserter(names), &RowColumn::name);
    const std::string nearest = nearestName(name, names);
    const std::size_t at = text.find(name);
    return tl::unexpected(Error{MessageId::UnknownField,
                                {name, nearest.empty() ? "" : "; nearest: " + nearest},
                                ByteSpan{BufferId::Main, at == std::string_view::npos ? 0 : at, name.size()},
                                {}});
}

std::string bareColumnOf(const Filter& filter) {
    const FilterNode* root = filter.root();
    if (root == nullptr) {
        return {};
    }
    const bool isList = root->kind == FilterNode::Kind::And || root->kind == FilterNode::Kind::Or;
    for (const FilterNode& node : isList ? std::span(root->children) : std::span(root, 1)) {
        if (node.kind == FilterNode::Kind::Test && node.test.column && !node.test.op) {
            return kRowColumns.at(*node.test.column).name;
        }
    }
    return {};
}

TopicRowFields::TopicRowFields(TopicRowContext context)
    : m_context(std::move(context))
    , m_reader(*m_context.registry)
    , m_topic(m_reader.topic(m_context.decodedAs))
    , m_cursor(m_context.limits)
    , m_payloads(std::make_shared<PayloadDecoder>(m_context.payloads, m_context.topic, m_context.limits)) {}

RecordContent TopicRowFields::content() const {
    return {record(), m_topic == nullptr && !batchOf(*this).isControl ? m_payloads.get() : nullptr};
}

bool TopicRowFields::lackedSchema() const {
    return m_payloads->lackedSchema();
}

void TopicRowFields::setRow(const TopicPiece& piece, const TopicRow& row) {
    m_piece = &piece;
    m_row = &row;
}

void TopicRowFields::visitColumn(std::size_t column, const FieldVisitor& visit) const {
    kRowColumns.at(column).visit(*this, visit);
}

NodeRef TopicRowFields::fieldsOf(bool isKey) const {
    const RecordView* view = m_topic != nullptr ? record() : nullptr;
    if (view == nullptr || batchOf(*this).isControl) {
        return {};
    }
    const TopicRecord read = m_reader.read(*m_topic, view->key, view->value);
    const TopicRecordPart& part = isKey ? read.key : read.value;
    const NullableBytes& content = isKey ? view->key : view->value;
    if (content.isNull || part.layout == nullptr) {
        return {};
    }
    const auto bytes = std::make_shared<const ByteBuffer>(content.bytes.begin(), content.bytes.end());
    const auto tree = decodeWithin(part.layout, bytes, {BufferId::Main, part.fieldsAt, bytes->size() - part.fieldsAt},
                                   m_context.limits);
    return NodeRef::root(tree);
}

void TopicRowFields::visitTopics(const FieldVisitor& visit) const {
    for (const bool isKey : {true, false}) {
        if (const NodeRef fields = fieldsOf(isKey);
            fields.isValid() && visitTopicsBelow(fields, m_context.nameOf, visit)) {
            return;
        }
    }
}

void TopicRowFields::visitPath(const FilterPath& path, const FieldVisitor& visit) const {
    if (const NodeRef fields = isOfRecord(path) ? fieldsOf(path.steps.front().name == "key") : NodeRef();
        fields.isValid()) {
        FilterPath inner = path;
        inner.steps.erase(inner.steps.begin());
        visitPathValues(fields, inner, m_context.registry, visit);
    } else if (isOfRecord(path)) {
        content().visitPath(path, visit);
    }
}

std::vector<std::uint32_t> matchingRows(const Filter& filter, const TopicPiece& piece, TopicRowFields& fields,
                                        const CancelToken& cancel) {
    std::vector<std::uint32_t> found;
    for (std::uint32_t i = 0; i < piece.rows.size() && !cancel.isCancelled(); ++i) {
        fields.setRow(piece, piece.rows[i]);
        if (filter.matches(fields)) {
            found.push_back(i);
        }
    }
    return found;
}

}  // namespace brokerscope
