#include "ui/models/draft/draft_row_values.h"

#include "core/records/compression/compression_type.h"
#include "core/schema/overlays/field_meaning.h"
#include "core/value/draft/draft_defaults.h"
#include "core/value/draft/draft_elements.h"
#include "core/value/draft/draft_emptiness.h"
#include "core/value/overlay_values.h"
#include "ui/models/base/byte_arrays.h"
#include "ui/models/base/value_format.h"
#include "ui/models/draft/draft_blob.h"
#include "ui/models/draft/draft_text.h"

#include <algorithm>

namespace brokerscope {

bool isTouched(const DraftValue* value) {
    return value != nullptr && !std::holds_alternative<std::monostate>(*value);
}

bool isBlobRow(const DraftRow& row) {
    return isInBatchRow(row) && row.field->type == FieldType::Bytes && !isBatch(*row.parent);
}

QVariantList batchChoices(const DraftRow& row) {
    if (!isInBatchRow(row) || row.field->type != FieldType::Int8) {
        return {};
    }
    QVariantList choices;
    const auto add = [&choices](auto value, const QString& label) {
        choices.append(QVariant::fromValue(Choice{static_cast<qlonglong>(value), label}));
    };
    if (row.field->jsonName == "compression") {
        for (int codec = 0; codec <= kCompressionMask; ++codec) {
            const auto known = compressionOf(codec);
            add(codec, known ? QString::fromUtf8(compressionName(*known)) : QObject::tr("unknown codec %1").arg(codec));
        }
    } else if (row.field->jsonName == "format") {
        add(kBatchFormat, QObject::tr("record batch (magic 2)"));
        add(1, QObject::tr("message set (magic 1)"));
        add(0, QObject::tr("message set (magic 0)"));
    } else if (row.field->jsonName == "framing") {
        add(CodecFraming::Usual, QObject::tr("as the Java client"));
        add(CodecFraming::RawSnappy, QObject::tr("snappy without framing"));
        add(CodecFraming::OldLz4Checksum, QObject::tr("LZ4 checksum before 0.10"));
    }
    return choices;
}

// What is shown and sent: the value, what stands automatically in the header, or the default. `holder` keeps a default.
const DraftValue* DraftRowValues::shownValue(const DraftRow& row, DraftValue& holder) const {
    const DraftValue* stored = m_draft.rows->value(row);
    if (isTouched(stored)) {
        return stored;
    }
    if (row.isHeader && row.kind == RowKind::Field && row.parent->kind == RowKind::Section) {
        const DraftValue& filled = m_draft.document->filledHeader().root.fields[row.field->index];
        if (isTouched(&filled)) {
            return &filled;
        }
    }
    if (const NodeRef node =
            row.field != nullptr && row.field->type == FieldType::Uuid ? m_nodes.nodeOf(row) : NodeRef();
        node.isValid() && node.kind() == NodeKind::Uuid) {
        holder = Uuid::fromBytes(node.content());  // it may be that of a topic's name
        return &holder;
    }
    if (const auto computed = computedValue(row)) {
        holder = *computed;
        return &holder;
    }
    holder = row.kind == RowKind::Element ? blankElement(*row.field) : defaultValue(*row.field);
    return &holder;
}

std::optional<std::int64_t> DraftRowValues::computedValue(const DraftRow& row) const {
    if (!isInBatchRow(row) || row.kind != RowKind::Field) {
        return std::nullopt;
    }
    if (row.parent->structure == &recordFormSpec() && row.field->jsonName == "timestamp") {
        return m_draft.context->nowMs;
    }
    const NodeRef node = isComputedField(*row.field) ? m_nodes.nodeOf(row) : NodeRef();
    return node.isValid() ? std::optional(node.node().integer) : std::nullopt;
}

EditorKind DraftRowValues::editorOf(const DraftRow& row) const {
    if (row.kind == RowKind::Section && row.isHeader) {
        return EditorKind::ListChoice;
    }
    if (row.kind == RowKind::UnknownTag) {
        return EditorKind::Bytes;
    }
    if (row.kind != RowKind::Field && row.kind != RowKind::Element) {
        return EditorKind::None;
    }
    if (!batchChoices(row).isEmpty()) {
        return EditorKind::ListChoice;
    }
    const bool isList = row.kind == RowKind::Field && row.field->isArray;
    if (isList && !listChoices(*row.field, m_draft.versionOf(row)).isEmpty()) {
        return EditorKind::ListChoice;
    }
    return editorFor(m_draft.texts, *row.field, row.kind == RowKind::Element);
}

QVariant DraftRowValues::editValue(const DraftRow& row) const {
    if (row.kind == RowKind::Section && row.isHeader) {
        return int{m_draft.document->header().headerVersion.value_or(-1)};
    }
    if (const DraftTag* tag = m_draft.rows->unknownTag(row)) {
        return arrayOf(tag->bytes);
    }
    if (editorOf(row) == EditorKind::ListChoice && row.field->isArray) {
        return static_cast<int>(listChoiceOf(row));
    }
    DraftValue holder;
    if (hasEmbedded(row) && !m_draft.rows->isNull(row)) {
        return arrayOf(collapsedBytes(*shownValue(row, holder)));
    }
    return row.field != nullptr ? draftEditValue(*row.field, *shownValue(row, holder)) : QVariant();
}

QString DraftRowValues::editText(const DraftRow& row) const {
    if (row.field == nullptr || hasEmbedded(row)) {
        return {};
    }
    const QVariant value = editValue(row);
    if (entityOf(*row.field) == "topicId") {
        const QString name = topicNameOf(row);
        return name.isEmpty() ? m_draft.names.topicById.value(value.toString()) : name;
    }
    if (row.field->type == FieldType::UInt32 && isComputedField(*row.field)) {
        return checksumText(value.toLongLong());
    }
    return draftTimeText(*row.field, value.toLongLong());
}

// An empty list that says what null does in other versions counts as that.
ListChoice DraftRowValues::listChoiceOf(const DraftRow& row) const {
    DraftValue holder;
    const DraftValue& value = *shownValue(row, holder);
    const auto* array = std::get_if<std::unique_ptr<DraftArray>>(&value);
    if (array != nullptr && !(*array)->elements.empty()) {
        return ListChoice::Elements;
    }
    const bool isNull = array == nullptr || writesNullAsEmpty(*row.field, m_draft.versionOf(row));
    return isNull ? ListChoice::Null : ListChoice::Empty;
}

BlobFormat DraftRowValues::blobFormatOf(const DraftRow& row) const {
    if (!isBlobRow(row)) {
        return BlobFormat::None;
    }
    const bool hasInvalidHex =
        row.invalid != nullptr && !row.invalid->text.isEmpty() && row.invalid->format == InvalidInput::kHexFormat;
    return hasInvalidHex ? BlobFormat::Hex : blobFormat(*m_draft.rows->value(row));
}

QString DraftRowValues::topicNameOf(const DraftRow& row) const {
    const DraftValue* id = m_draft.asksForTopic(row) ? m_draft.rows->value(row) : nullptr;
    if (id == nullptr || !std::holds_alternative<std::monostate>(*id)) {
        return {};
    }
    return editValue(*m_draft.rows->topicCounterpart(row)).toString();
}

// Conditions of the rules look at the preview. A value that is not in that counts as a secret if it may be one.
bool DraftRowValues::isSecret(const DraftRow& row) const {
    if (row.embedding != nullptr) {
        return row.field != nullptr && row.field->type == FieldType::Bytes && hidesBlob(m_nodes.nodeOf(row));
    }
    const bool mayBe =
        row.kind == RowKind::UnknownTag ||
        (row.kind == RowKind::Field && row.field->meaning != nullptr && !row.field->meaning->secrets.empty());
    if (!mayBe) {
        return false;
    }
    if (row.invalid != nullptr) {
        return mayHoldSecrets(m_draft.rows->message(row));
    }
    const DraftValue* value = row.kind == RowKind::Field ? m_draft.rows->value(row) : nullptr;
    const bool hasValue = value != nullptr && !isDefault(*row.field, *value) && !m_draft.rows->isNull(row);
    const NodeRef node = m_nodes.nodeOf(row);
    return node.isValid() ? isHidden(node) && (hasValue || node.span().end() > node.prefixSpan().end()) : hasValue;
}

bool DraftRowValues::hidesBlob(const NodeRef& node) const {
    return !m_draft.showsSecrets && node.isValid() && m_draft.document->opened()->hides(node);
}

bool DraftRowValues::holdsSecrets() const {
    if (m_draft.document == nullptr || !mayHoldSecrets(*m_draft.document->body().spec)) {
        return false;
    }
    if (const auto frame = m_draft.document->preview()) {
        return std::ranges::any_of(hiddenSpans(NodeRef::root(frame)),
                                   [](const ByteSpan& span) { return span.length > 0; });
    }
    std::vector<DraftRow*> pending{&m_draft.rows->root()};
    while (!pending.empty()) {
        DraftRow& row = *pending.back();
        pending.pop_back();
        if (isSecret(row)) {
            return true;
        }
        std::ranges::transform(m_draft.rows->childrenOf(row), std::back_inserter(pending),
                               [](const auto& child) { return child.get(); });
    }
    return false;
}

}  // namespace brokerscope
