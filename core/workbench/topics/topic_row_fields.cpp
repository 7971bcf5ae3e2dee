#include "core/workbench/topics/topic_row_fields.h"

#include "core/base/hex.h"
#include "core/exchange/document/path_values.h"
#include "core/payloads/payload_decoder.h"
#include "core/records/record_trees.h"
#include "core/storage/consumer_offsets/group_type.h"
#include "core/workbench/topics/pending_row.h"
#include "core/workbench/topics/record_schemas.h"

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

using Fields = const TopicRowFields&;
using Visitor = const FieldVisitor&;

constexpr std::string_view kKeyIsMalformed = "its key is malformed";

// What a test has to look at, cheapest first.
enum class RowPart : std::uint8_t { Position, Key, Value };

struct RowColumn {
    const char* name;
    FilterKind kind;
    RowPart part;
    const char* about;
    void (*visit)(Fields, Visitor);
};

void visitPieceText(Fields fields, PieceText text, Visitor visit) {
    if (text.size > 0) {
        visit({fields.piece().text(text), {}});
    }
}

const TopicRow& rowWithSubject(Fields fields) {
    return fields.rowAfter(&PendingRow::describeSubject);
}

void visitRowType(Fields fields, Visitor visit) {
    const TopicRow& row = rowWithSubject(fields);
    if (row.typeId >= 0 && !visit({std::string_view(fields.piece().typeOf(row)), {}})) {
        visit({std::string_view(std::to_string(row.typeId)), {}});
    }
    if (row.typeId < 0 && row.isFaulty && !fields.context().decodedAs.empty()) {
        visit({FilterValue::Unreadable{kKeyIsMalformed}, {}});
    }
}

// Of a text that the key of an internal topic's record gives.
void visitSubjectText(Fields fields, PieceText TopicRow::*text, Visitor visit) {
    const TopicRow& row = rowWithSubject(fields);
    visitPieceText(fields, row.*text, visit);
    if (row.isFaulty && row.group.size == 0 && fields.context().decodedAs == kOffsetsTopic) {
        visit({FilterValue::Unreadable{kKeyIsMalformed}, {}});
    }
}

void visitRowMember(Fields fields, Visitor visit) {
    visitSubjectText(fields, &TopicRow::member, visit);
    const TopicRow& row = fields.row();
    for (std::string_view names = fields.piece().text(row.memberNames); !names.empty();) {
        const std::string_view name = names.substr(0, names.find('\n'));
        visit({name, {}});
        names.remove_prefix(std::min(name.size() + 1, names.size()));
    }
}

void visitRowAbout(Fields fields, Visitor visit) {
    visitPieceText(fields, fields.rowAfter(&PendingRow::describeKey).about, visit);
}

void visitRowSays(Fields fields, Visitor visit) {
    if (fields.row().info.size == 0 || !visit({fields.piece().text(fields.row().info), {}})) {
        visitPieceText(fields, fields.rowAfter(&PendingRow::describeValue).says, visit);
    }
}

constexpr std::array kRowColumns{
    RowColumn{"partition", FilterKind::Integer, RowPart::Position, "partition number",
              [](Fields f, Visitor v) {
                  v({std::int64_t{f.batch().partition}, {}});
              }},
    RowColumn{"offset", FilterKind::Integer, RowPart::Position, "record offset",
              [](Fields f, Visitor v) {
                  v({f.row().offset, {}});
              }},
    RowColumn{"time", FilterKind::Time, RowPart::Position, "record timestamp",
              [](Fields f, Visitor v) {
                  if (f.row().timestamp >= 0) {
                      v({f.row().timestamp, {}});
                  }
              }},
    RowColumn{"type", FilterKind::Text, RowPart::Key, "record type of an internal topic, or of a control record",
              visitRowType},
    RowColumn{"group", FilterKind::Text, RowPart::Key, "group that the record refers to",
              [](Fields f, Visitor v) { visitSubjectText(f, &TopicRow::group, v); }},
    RowColumn{"topic", FilterKind::Text, RowPart::Key, "topic that the record refers to",
              [](Fields f, Visitor v) { f.visitTopics(v); }},
    RowColumn{"member", FilterKind::Text, RowPart::Key,
              "member that the record refers to: its ID, client ID, instance ID or host", visitRowMember},
    RowColumn{"about", FilterKind::Text, RowPart::Key, "summary of the key", visitRowAbout},
    RowColumn{"says", FilterKind::Text, RowPart::Value, "start of the value", visitRowSays},
    RowColumn{"tombstone", FilterKind::Flag, RowPart::Key, "the record deletes its key",
              [](Fields f, Visitor v) {
                  v({rowWithSubject(f).isTombstone, {}});
              }},
    RowColumn{"control", FilterKind::Flag, RowPart::Position, "written by brokers, never delivered to consumers",
              [](Fields f, Visitor v) {
                  v({f.batch().isControl, {}});
              }},
    RowColumn{"transactional", FilterKind::Flag, RowPart::Position, "part of a transaction, or its marker",
              [](Fields f, Visitor v) {
                  v({f.batch().isTransactional, {}});
              }},
    RowColumn{"producer", FilterKind::Integer, RowPart::Position, "producer id",
              [](Fields f, Visitor v) {
                  if (f.batch().producerId >= 0) {
                      v({f.batch().producerId, {}});
                  }
              }},
    RowColumn{"faulty", FilterKind::Flag, RowPart::Value, "the record is malformed or its batch is corrupt",
              [](Fields f, Visitor v) {
                  v({f.isFaulty(), {}});
              }},
    RowColumn{"size", FilterKind::Size, RowPart::Position, "total size of key and value",
              [](Fields f, Visitor v) {
                  v({std::int64_t{std::max(f.row().keySize, 0)} + std::max(f.row().valueSize, 0), {}});
              }},
    RowColumn{"key", FilterKind::Text, RowPart::Key, "key as text",
              [](Fields f, Visitor v) { f.visitContent(&RecordContent::visitKey, v); }},
    RowColumn{"value", FilterKind::Text, RowPart::Value, "value as text",
              [](Fields f, Visitor v) { f.visitContent(&RecordContent::visitValue, v); }},
    RowColumn{"header", FilterKind::Text, RowPart::Key, "record headers, as name:value",
              [](Fields f, Visitor v) { f.visitContent(&RecordContent::visitHeaders, v); }},
    RowColumn{"text", FilterKind::Text, RowPart::Value, "key, value and headers",
              [](Fields f, Visitor v) { f.visitContent(&RecordContent::visitText, v); }}};
static_assert(std::string_view(kRowColumns.back().name) == "text");

// Definitions of records mostly lack entity types.
bool namesTopic(const FieldSpec& field) {
    constexpr std::array<std::string_view, 4> kNames{"topic", "topicName", "subscribedTopicNames", "sourceTopics"};
    return field.entityType == "topicName" || std::ranges::find(kNames, field.jsonName) != kNames.end();
}

bool visitTopicLeaf(const LeafValue& leaf, const TopicNameOf& nameOf, Visitor visit) {
    if (leaf.kind == NodeKind::String && leaf.field != nullptr && namesTopic(*leaf.field->spec)) {
        return visit({asText(leaf.content), {}});
    }
    const auto name = leaf.kind == NodeKind::Uuid && nameOf ? nameOf(Uuid::fromBytes(leaf.content)) : std::nullopt;
    return name && visit({std::string_view(*name), {}});
}

bool visitTopicsBelow(const NodeRef& node, const TopicNameOf& nameOf, Visitor visit) {
    if (const auto leaf = leafOf(node)) {
        return visitTopicLeaf(*leaf, nameOf, visit);
    }
    for (std::size_t i = 0; i < node.childCount(); ++i) {
        if (visitTopicsBelow(node.child(i), nameOf, visit)) {
            return true;
        }
    }
    return false;
}

int rowTestCost(const FilterNode& node) {
    RowPart part = RowPart::Value;
    if (node.kind == FilterNode::Kind::Test && node.test.column) {
        part = kRowColumns.at(*node.test.column).part;
    } else if (node.kind == FilterNode::Kind::Test && node.test.path.steps.front().name == "key") {
        part = RowPart::Key;
    }
    return static_cast<int>(part);
}

}  // namespace

FilterVocabulary topicRowVocabulary(const ZoneOffset& zone) {
    FilterVocabulary vocabulary;
    vocabulary.zone = zone;
    for (const RowColumn& column : kRowColumns) {
        vocabulary.columns.push_back({column.name, column.kind, column.about});
    }
    for (const char* name : {"type", "group", "topic", "member"}) {
        vocabulary.columns[*vocabulary.columnIndex(name)].hasNames = true;
    }
    vocabulary.hasMessagePaths = true;
    return vocabulary;
}

Result<Filter> parseRowFilter(std::string_view text, const TopicRowContext& context) {
    FilterVocabulary vocabulary = topicRowVocabulary(context.zone);
    vocabulary.checkRecordPath = [&context](const FilterPath& path) { return checkRecordPath(context, path); };
    auto filter = Filter::parse(text, vocabulary);
    if (filter) {
        filter->orderTests(rowTestCost);
    }
    return filter;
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
    , m_opener(*m_context.registry, {}, m_context.limits)
    , m_topic(m_reader.topic(m_context.decodedAs))
    , m_cursor(m_context.limits)
    , m_payloads(std::make_unique<PayloadDecoder>(m_context.payloads, m_context.topic, m_context.limits)) {
    if (m_topic != nullptr) {
        m_flat = std::make_unique<FlatRecordText>(m_reader, *m_topic, m_context.limits, ReadableOptions{.longest = 0});
    }
}

TopicRowFields::~TopicRowFields() = default;

void TopicRowFields::setRow(const TopicPiece& piece, const TopicRow& row) {
    m_piece = &piece;
    m_batch = &piece.batchOf(row);
    m_row = &row;
    m_pending = nullptr;
}

void TopicRowFields::setRow(PendingRow& row) {
    m_piece = &row.chunk();
    m_batch = &row.batch();
    m_row = &row.row();
    m_pending = &row;
}

const TopicRow& TopicRowFields::rowAfter(void (PendingRow::*describe)()) const {
    if (m_pending != nullptr) {
        (m_pending->*describe)();
    }
    return *m_row;
}

const RecordView* TopicRowFields::record() const {
    return m_pending != nullptr ? &m_pending->record() : m_cursor.record(*m_piece, *m_row);
}

bool TopicRowFields::isFaulty() const {
    return rowAfter(&PendingRow::describeAll).isFaulty ||
           (m_pending != nullptr ? m_pending->isBatchFaulty() : m_batch->isFaulty);
}

PayloadDecoder& TopicRowFields::payloads() const {
    return m_pending != nullptr ? m_pending->payloads() : *m_payloads;
}

RecordContent TopicRowFields::content() const {
    return {record(), m_topic == nullptr && !m_batch->isControl ? &payloads() : nullptr};
}

// The reading counts a payload that the filter could not read whole, whether it matches or not.
void TopicRowFields::notePayloadProblems() const {
    if (payloads().takeHadDiagnostics()) {
        rowAfter(&PendingRow::describeAll);
    }
}

void TopicRowFields::visitContent(bool (RecordContent::*visitPart)(const FieldVisitor&) const,
                                  const FieldVisitor& visit) const {
    (content().*visitPart)(visit);
    notePayloadProblems();
}

void TopicRowFields::visitColumn(std::size_t column, const FieldVisitor& visit) const {
    kRowColumns.at(column).visit(*this, visit);
}

void TopicRowFields::visitTexts(std::span<const std::size_t> columns, const FilterLiteral& word,
                                const FieldVisitor& visit) const {
    if (m_topic != nullptr || m_batch->isControl) {
        // The last column, `text`, only repeats others.
        FieldSource::visitTexts(columns.first(columns.size() - 1), word, visit);
        return;
    }
    const bool isPlain = m_pending != nullptr && m_pending->isPlain();
    const RecordContent parts = isPlain ? RecordContent(record(), nullptr) : content();
    const bool hasEnough = parts.visitKey(visit) || parts.visitValue(visit) ||
                           (parts.headersMayContain(word) && parts.visitHeaders(visit));
    notePayloadProblems();
    if (!hasEnough && (!isPlain || m_pending->mayAddWord(RecordSide::Key, word.text))) {
        visitRowAbout(*this, visit);
    }
    if (!hasEnough && (!isPlain || m_pending->mayAddWord(RecordSide::Value, word.text))) {
        visitRowSays(*this, visit);
    }
}

const FlatRecordText* TopicRowFields::flatRecord() const {
    if (m_pending != nullptr) {
        return m_pending->flat();
    }
    const RecordView* view = m_flat != nullptr && !m_batch->isControl ? record() : nullptr;
    return view != nullptr && m_flat->read(*view) ? m_flat.get() : nullptr;
}

NodeRef TopicRowFields::fieldsOf(RecordSide side, const FieldVisitor& visit) const {
    if (m_topic == nullptr || m_batch->isControl) {
        return {};
    }
    if (const std::string_view reason = content().unreadableReason(side); !reason.empty()) {
        visit({FilterValue::Unreadable{reason}, {}});
        return {};
    }
    const RecordView& view = *record();
    const TopicRecord read = m_reader.read(*m_topic, view.key, view.value);
    const TopicRecordPart& part = side == RecordSide::Key ? read.key : read.value;
    const NullableBytes& content = contentOf(view, side);
    if (content.isNull || part.layout == nullptr) {
        rowAfter(&PendingRow::describeSubject);  // so that the reading counts it, if it is malformed
        if (!content.isNull && !read.remarks.empty()) {
            visit({FilterValue::Unreadable{read.remarks.front().text()}, {}});
        }
        return {};
    }
    const auto bytes = std::make_shared<const ByteBuffer>(content.bytes.begin(), content.bytes.end());
    const auto tree = decodeWithin(part.layout, bytes, {BufferId::Main, part.fieldsAt, bytes->size() - part.fieldsAt},
                                   m_context.limits);
    if (tree->hasErrors()) {
        rowAfter(&PendingRow::describeAll);
    }
    return NodeRef::root(tree);
}

void TopicRowFields::visitTopics(const FieldVisitor& visit) const {
    if (const FlatRecordText* flat = flatRecord()) {
        const auto visitField = [&](const LeafValue& leaf) { return visitTopicLeaf(leaf, m_context.nameOf, visit); };
        if (!flat->visitFields(true, visitField)) {
            flat->visitFields(false, visitField);
        }
        return;
    }
    for (const RecordSide side : kRecordSides) {
        const NodeRef fields = fieldsOf(side, visit);
        if (!fields.isValid()) {
            continue;
        }
        if (visitTopicsBelow(fields, m_context.nameOf, visit)) {
            return;
        }
        if (fields.tree().hasErrors()) {
            visit({FilterValue::Unreadable{"the record is malformed"}, {}});
        }
    }
}

bool TopicRowFields::mayPass(const FilterTest& test) const {
    return m_topic != nullptr || content().mayPass(test);
}

void TopicRowFields::visitPath(const FilterPath& path, const FieldVisitor& visit) const {
    const PathSteps steps = PathSteps(path.steps).subspan(1);
    if (m_topic == nullptr) {
        content().visitPath(path, visit);
        notePayloadProblems();
    } else if (const FlatRecordText* flat = flatRecord()) {
        const auto visitField = [&](const LeafValue& leaf) {
            const auto rest = stepsInField(steps, leaf.field->spec->jsonName);
            // No other field has that name.
            return rest && rest->empty() && (visitLeaf(leaf, m_context.registry, visit) || !steps.front().isElement);
        };
        flat->visitFields(path.isOfKey(), std::cref(visitField));
    } else if (const NodeRef fields = fieldsOf(sideOf(path), visit); fields.isValid()) {
        visitPathValues(fields, steps, {&m_opener, {}}, visit);
    } else if (steps.size() == 1 && steps.front().name == "_raw") {
        visitRawBytes(sideOf(path), visit);
    }
}

void TopicRowFields::visitRawBytes(RecordSide side, const FieldVisitor& visit) const {
    const RecordView* view = m_batch->isControl ? nullptr : record();
    if (view != nullptr && !contentOf(*view, side).isNull &&
        !m_reader.mayHideSecrets(m_reader.read(*m_topic, view->key, view->value))) {
        visit({std::string_view(toHex(contentOf(*view, side).bytes)), {}});
    }
}

}  // namespace brokerscope
