#include "ui/models/draft/draft_cells.h"

#include "core/exchange/summary/message_entities.h"
#include "core/schema/definitions/default_value.h"
#include "core/schema/overlays/field_meaning.h"
#include "core/value/draft/draft_defaults.h"
#include "core/value/draft/draft_emptiness.h"
#include "ui/models/base/byte_arrays.h"
#include "ui/models/base/copied_text.h"
#include "ui/models/base/value_format.h"
#include "ui/models/draft/draft_blob.h"
#include "ui/models/draft/draft_text.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kShownForced = 8;  // bytes

// "2+", "8-10" where the message has other versions as well.
QString versionsText(const VersionRange& field, const VersionRange& message) {
    if (field.min <= message.min && field.max >= message.max) {
        return {};
    }
    if (field.max >= message.max) {
        return QStringLiteral("%1+").arg(field.min);
    }
    return field.min == field.max ? QString::number(field.min)
                                  : QStringLiteral("%1-%2").arg(std::max(field.min, message.min)).arg(field.max);
}

QString rowName(const DraftRows& rows, const DraftRow& row) {
    switch (row.kind) {
        case RowKind::Section:
            return row.isHeader ? DraftCells::tr("Header") : DraftCells::tr("Body");
        case RowKind::Element:
            return QStringLiteral("[%1]").arg(row.number);
        case RowKind::Tags:
            return DraftCells::tr("tagged fields");
        case RowKind::UnknownTag:
            return DraftCells::tr("tag %1").arg(rows.unknownTag(row)->tag);
        default:
            return QString::fromStdString(row.field->name);
    }
}

// "all topics" of null, or of an array without elements; empty for anything else.
QString emptyMeaning(const DraftDocument& document, const DraftRow& row, const DraftValue& value) {
    const FieldMeaning* meaning = row.kind == RowKind::Field ? row.field->meaning : nullptr;
    const bool isNull = std::holds_alternative<DraftNull>(value);
    const auto* array = std::get_if<std::unique_ptr<DraftArray>>(&value);
    if (meaning == nullptr || (!isNull && (array == nullptr || !(*array)->elements.empty()))) {
        return {};
    }
    const std::string* label = meaning->emptyLabel(isNull, document.layoutVersion(row.isHeader));
    return label != nullptr ? QString::fromStdString(*label) : QString();
}

QString producerText(const DraftStruct& batch) {
    const std::int64_t producer = draftInteger(batch, "producerId");
    if (shapeOfBatch(batch) != BatchShape::Batch) {
        return DraftCells::tr("magic %1").arg(draftInteger(batch, "format"));
    }
    if (producer < 0) {
        return DraftCells::tr("no producer ID");
    }
    return DraftCells::tr("producer %1, sequence %2").arg(producer).arg(draftInteger(batch, "baseSequence"));
}

}  // namespace

QString DraftCells::text(const DraftRow& row, int column) const {
    switch (column) {
        case TreeColumn::Field:
            return rowName(*m_draft.rows, row);
        case TreeColumn::Value:
            return valueText(row);
        case TreeColumn::Type:
            return absenceText(row).isEmpty() ? typeText(row) : absenceText(row);
        case kDraftBytesColumn:
            return {};
        default:
            return absenceText(row).isEmpty() && m_nodes.nodeOf(row).isValid()
                       ? spanText(m_nodes.nodeOf(row).span(), column)
                       : QString();
    }
}

QString DraftCells::compactText(DraftRow& row, int column) const {
    if (const auto name = column == TreeColumn::Field ? embeddedName(row) : std::nullopt) {
        return *name;
    }
    if (DraftRow& value = column == TreeColumn::Value ? m_draft.valueRow(row) : row; &value != &row) {
        return withMeaning(compactText(value, column), overrideText(row));
    }
    QString plain = text(row, column);
    const bool isSummary = hasEmbedded(row) || isBatch(row) || (isInBatchRow(row) && row.structure != nullptr);
    if (!m_draft.folding.isCompact || column > TreeColumn::Value || isSummary) {
        return plain;
    }
    const DraftRow* only = m_draft.folding.foldedChild(*m_draft.rows, row);
    QString label;
    if (only != nullptr || row.kind == RowKind::Element) {
        label = m_draft.texts.label(m_nodes.nodeOf(only != nullptr ? *only : row));
    }
    if (column == TreeColumn::Field) {
        if (only != nullptr) {
            return plain + text(*only, column);
        }
        if (row.kind == RowKind::Section && row.isHeader) {
            return tr("Header");
        }
        return label.isEmpty() ? plain : label;
    }
    if (only != nullptr) {
        return withMeaning(label.isEmpty() ? valueText(*only) : label, overrideText(row));
    }
    if (!label.isEmpty()) {
        return text(row, TreeColumn::Field);
    }
    const auto& byPath = m_draft.origins;
    const auto origin = byPath.isEmpty() ? byPath.end() : byPath.find(QString::fromStdString(m_draft.rows->path(row)));
    const bool hasOrigin = origin != byPath.end() && origin->second == plain;
    return hasOrigin ? withMeaning(plain.section(u'\u2003', 0, 0), origin->first) : plain;
}

QString DraftCells::valueText(const DraftRow& row) const {
    if (!m_draft.showsSecrets && m_values.isSecret(row)) {
        return withMeaning(FieldTexts::hiddenText(), overrideText(row));
    }
    if (row.invalid != nullptr && row.kind != RowKind::Section) {
        return shownText(row.invalid->text);
    }
    if (row.kind == RowKind::Section) {
        const QString version = QStringLiteral("v%1").arg(m_draft.versionOf(row));
        if (row.isHeader) {
            return withMeaning(version, m_draft.document->header().headerVersion ? tr("manual") : QString());
        }
        const QString message = QString::fromStdString(m_draft.rows->message(row).name) + QLatin1Char(' ') + version;
        const std::size_t more = m_draft.document->body().trailing.size();
        return more == 0 ? message
                         : withMeaning(message, tr("and %1 more").arg(countText(more, tr("byte"), tr("bytes"))));
    }
    if (row.kind == RowKind::UnknownTag) {
        return bytesText(m_draft.rows->unknownTag(row)->bytes);
    }
    if (row.kind == RowKind::Tags) {
        const NodeRef tags = m_nodes.nodeOf(row);
        const std::uint64_t count = tags.isValid() ? tags.childCount() : 0;
        return withMeaning(count == 0 ? tr("none") : countText(count, tr("tagged field"), tr("tagged fields")),
                           overrideText(row));
    }
    if (const auto text = embeddedText(row)) {
        return withMeaning(*text, overrideText(row));
    }
    if (const NodeRef element = row.kind == RowKind::Element && isStructure(row) ? m_nodes.nodeOf(row) : NodeRef();
        element.isValid()) {
        return m_draft.texts.value(element);  // which one it is, also while it is closed
    }
    DraftValue holder;
    const DraftValue& value = *m_values.shownValue(row, holder);
    if (const auto* id = std::get_if<Uuid>(&value); id != nullptr && id->isZero() && m_draft.asksForTopic(row)) {
        const QString name = m_values.topicNameOf(row);
        return withMeaning(name.isEmpty() ? tr("topic name") : withMeaning(shownText(name), tr("ID unknown")),
                           overrideText(row));
    }
    // A request from the history has the name beside an id that the cluster may not know.
    if (const auto* id = std::get_if<Uuid>(&value); id != nullptr && m_draft.asksForTopic(row)) {
        const QString idText = QString::fromStdString(id->toString());
        const QString name = m_values.editValue(*m_draft.rows->topicCounterpart(row)).toString();
        if (!name.isEmpty() && !m_draft.names.topicById.contains(idText)) {
            return withMeaning(withMeaning(shownText(name), idText), overrideText(row));
        }
    }
    const bool isList = m_values.editorOf(row) == EditorKind::ListChoice && row.field->isArray;
    if (isList && std::holds_alternative<DraftNull>(value) && writesNullAsEmpty(*row.field, m_draft.versionOf(row))) {
        const DraftValue written = std::make_unique<DraftArray>();
        return withMeaning(draftText(m_draft.texts, *row.field, written, -1),
                           emptyMeaning(*m_draft.document, row, written));
    }
    const QString shown = withMeaning(draftText(m_draft.texts, *row.field, value, m_draft.versionOf(row)),
                                      emptyMeaning(*m_draft.document, row, value));
    return withMeaning(shown, overrideText(row));
}

QString DraftCells::copiedValue(const DraftRow& row) const {
    if (!m_draft.showsSecrets && m_values.isSecret(row)) {
        return FieldTexts::hiddenText();
    }
    if (row.invalid != nullptr && row.kind != RowKind::Section) {
        return row.invalid->text;
    }
    const QVariant value = m_values.editorOf(row) != EditorKind::ListChoice ? m_values.editValue(row) : QVariant();
    if (const BlobFormat format = m_values.blobFormatOf(row);
        format == BlobFormat::Text || format == BlobFormat::Json) {
        return QString::fromUtf8(value.toByteArray());
    }
    if (value.typeId() == QMetaType::QByteArray) {
        return copiedHex(viewOf(value.toByteArray()));
    }
    return value.isValid() ? value.toString() : withoutGrouping(valueText(row).section(QChar(kMeaningSeparator), 0, 0));
}

QString DraftCells::typeText(const DraftRow& row) const {
    if (row.kind == RowKind::Section) {
        return {};
    }
    if (row.kind == RowKind::Tags) {
        return tr("tagged fields");
    }
    if (row.kind == RowKind::UnknownTag) {
        return tr("unknown tag");
    }
    if (const NodeRef node = row.embedding != nullptr ? m_nodes.nodeOf(row) : NodeRef(); node.isValid()) {
        return m_draft.texts.type(node);
    }
    const QString type = draftType(*row.field, row.kind == RowKind::Element, layoutOf(row));
    const QString versions = row.kind == RowKind::Field
                                 ? versionsText(row.field->versions, m_draft.rows->message(row).validVersions)
                                 : QString();
    return versions.isEmpty() ? type : type + QStringLiteral(" · ") + versions;
}

const FieldLayout* DraftCells::layoutOf(const DraftRow& row) const {
    const MessageLayout* layout = m_draft.document->layout(row.isHeader);
    const DraftRow* owner = row.kind == RowKind::Element ? row.parent->parent : row.parent;
    if (layout == nullptr || row.field == nullptr || owner == nullptr) {
        return nullptr;
    }
    for (const auto& structure : layout->structs) {
        if (structure->spec != owner->structure) {
            continue;
        }
        for (const auto* fields : {&structure->fields, &structure->tagged}) {
            const auto found = std::ranges::find(*fields, row.field, &FieldLayout::spec);
            if (found != fields->end()) {
                return &*found;
            }
        }
    }
    return nullptr;
}

QString DraftCells::absenceText(const DraftRow& row) const {
    if (const MessageLayout* layout = m_draft.document->layout(row.isHeader);
        layout != nullptr && layout->unknownBody) {
        return tr("unknown");
    }
    if (!m_draft.isInVersion(row) && isInBatchRow(row)) {
        return tr("not in this format");
    }
    if (!m_draft.isInVersion(row)) {
        return row.kind == RowKind::Section ? tr("unknown version") : tr("not in v%1").arg(m_draft.versionOf(row));
    }
    return {};
}

// How a field is written otherwise than its value says.
QString DraftCells::overrideText(const DraftRow& row) const {
    const FieldOverride* told = m_draft.overrideOf(row);
    if (told == nullptr) {
        return {};
    }
    QStringList parts;
    if (told->bytes && !m_draft.showsSecrets && m_values.isSecret(row)) {
        parts.append(tr("overridden with raw bytes"));
    } else if (told->bytes) {
        parts.append(told->bytes->empty() ? tr("omitted")
                                          : tr("written as %1").arg(hexText(*told->bytes, kShownForced)));
    }
    if (told->length) {
        parts.append(tr("length overridden: %1").arg(*told->length));
    }
    if (told->count) {
        parts.append(tr("count overridden: %1").arg(*told->count));
    }
    if (told->write) {
        parts.append(m_draft.isInVersion(row) ? tr("default written explicitly")
                                              : tr("written although not in this version"));
    }
    return parts.join(QStringLiteral(", "));
}

std::optional<QString> DraftCells::embeddedName(DraftRow& row) const {
    const DraftRow* batch = isBatch(row) ? &row : nullptr;
    if (hasEmbedded(row) && isArray(row)) {
        batch = m_draft.folding.foldedChild(*m_draft.rows, row);
    }
    if (batch != nullptr) {
        const BatchShape shape = m_draft.shapeOf(*batch);
        const QString name = shape == BatchShape::Batch || shape == BatchShape::Raw ? tr("Batch") : tr("Message set");
        return batch == &row ? QStringLiteral("%1 %2").arg(name).arg(row.number) : name;
    }
    if (isMoreSpec(row.structure)) {
        const auto count =
            std::ranges::count_if(row.structure->fields, [shape = m_draft.shapeOf(row)](const FieldSpec& field) {
                return isInShape(field, shape);
            });
        return countText(static_cast<std::uint64_t>(count), tr("more field"), tr("more fields"));
    }
    const auto* key =
        isRecordHeader(row) ? std::get_if<DraftText>(&draftField(*m_draft.rows->structureOf(row), "key")) : nullptr;
    if (key != nullptr && !key->bytes.empty()) {
        return shownText(QString::fromStdString(key->bytes));
    }
    return std::nullopt;
}

QString DraftCells::batchSummary(const DraftRow& row) const {
    const DraftStruct& batch = *m_draft.rows->structureOf(row);
    const QString size = countText(encodedBatch(batch).size(), tr("byte"), tr("bytes"));
    return shapeOfBatch(batch) == BatchShape::Raw ? withMeaning(size, tr("malformed or too large for rows")) : size;
}

std::optional<QString> DraftCells::embeddedText(const DraftRow& row) const {
    if (isBatch(row)) {
        return batchSummary(row);
    }
    if (isInBatchRow(row)) {
        return batchFieldText(row);
    }
    if (!hasEmbedded(row) || m_draft.rows->isNull(row)) {
        return std::nullopt;
    }
    if (isStructure(row)) {
        const DraftStruct& structure = *m_draft.rows->structureOf(row);
        const QString name =
            tr("%1 v%2").arg(QString::fromStdString(structure.spec->name)).arg(embeddedVersion(structure));
        const NodeRef node = m_nodes.nodeOf(row);
        const std::string label =
            node.isValid() ? consumerStructureLabel(m_draft.texts.registry(), node) : std::string();
        return label.empty() ? name : withMeaning(shownText(QString::fromStdString(label)), name);
    }
    const auto& batches = m_draft.rows->childrenOf(const_cast<DraftRow&>(row));
    return batches.size() == 1 ? batchSummary(*batches.front()) : countText(batches.size(), tr("batch"), tr("batches"));
}

std::optional<QString> DraftCells::batchFieldText(const DraftRow& row) const {
    static const DraftValue kUntouched;
    const DraftValue& value = m_draft.rows->value(row) != nullptr ? *m_draft.rows->value(row) : kUntouched;
    const auto* number = std::get_if<std::int64_t>(&value);
    if (row.kind == RowKind::Element) {
        const NodeRef node = m_nodes.nodeOf(row);
        if (node.isValid() && m_values.hidesBlob(node.findField("value").value_or(NodeRef()))) {
            return FieldTexts::hiddenText();
        }
        const DraftValue& key = draftField(*structIn(value), "key");
        const QString text = blobText(draftField(*structIn(value), "value"));
        return std::holds_alternative<ByteBuffer>(key) ? withMeaning(blobText(key), text) : text;
    }
    if (isMoreSpec(row.structure)) {
        return isBatch(*row.parent) ? producerText(*m_draft.rows->structureOf(*row.parent)) : QString();
    }
    if (const DraftArray* array = arrayIn(value); row.field->isArray && !m_draft.rows->isNull(row)) {
        return grouped(array != nullptr ? std::ssize(array->elements) : 0);
    }
    if (isBlobRow(row)) {
        return blobText(value);
    }
    for (const QVariant& entry : batchChoices(row)) {
        if (const auto choice = entry.value<Choice>();
            choice.value == (number != nullptr ? *number : defaultInteger(*row.field))) {
            return choice.label;
        }
    }
    const auto text = [&](std::int64_t shown) {
        return row.field->type == FieldType::UInt32 ? checksumText(shown)
                                                    : draftText(m_draft.texts, *row.field, shown, kBatchFormat);
    };
    const auto computed = number == nullptr ? m_values.computedValue(row) : std::nullopt;
    if (!isComputedField(*row.field)) {
        return computed ? std::optional(tr("now")) : std::nullopt;
    }
    if (number != nullptr) {
        return withMeaning(text(*number), tr("overridden"));
    }
    return withMeaning(tr("computed"), computed ? text(*computed) : QString());
}

}  // namespace brokerscope
