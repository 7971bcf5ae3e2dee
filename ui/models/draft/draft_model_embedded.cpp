// What a DraftModel shows in the rows of batches, records and embedded structures.
#include "core/exchange/summary/message_entities.h"
#include "core/records/compression/compression_type.h"
#include "core/value/draft/draft_defaults.h"
#include "ui/models/base/value_format.h"
#include "ui/models/draft/draft_blob.h"
#include "ui/models/draft/draft_model_state.h"
#include "ui/models/draft/draft_text.h"

namespace brokerscope {
namespace {

bool isInBatchRow(const DraftRow& row) {
    return row.embedding != nullptr && isBatch(*row.embedding);
}

bool isBlobRow(const DraftRow& row) {
    return isInBatchRow(row) && row.field->type == FieldType::Bytes && !isBatch(*row.parent);
}

QString byteCountText(std::size_t count) {
    return countText(count, DraftModel::tr("byte"), DraftModel::tr("bytes"));
}

QString producerText(const DraftStruct& batch) {
    const std::int64_t producer = draftInteger(batch, "producerId");
    if (shapeOfBatch(batch) != BatchShape::Batch) {
        return DraftModel::tr("magic %1").arg(draftInteger(batch, "format"));
    }
    if (producer < 0) {
        return DraftModel::tr("no producer ID");
    }
    return DraftModel::tr("producer %1, sequence %2").arg(producer).arg(draftInteger(batch, "baseSequence"));
}

}  // namespace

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
            add(codec,
                known ? QString::fromUtf8(compressionName(*known)) : DraftModel::tr("unknown codec %1").arg(codec));
        }
    } else if (row.field->jsonName == "format") {
        add(kBatchFormat, DraftModel::tr("record batch (magic 2)"));
        add(1, DraftModel::tr("message set (magic 1)"));
        add(0, DraftModel::tr("message set (magic 0)"));
    } else if (row.field->jsonName == "framing") {
        add(CodecFraming::Usual, DraftModel::tr("as the Java client"));
        add(CodecFraming::RawSnappy, DraftModel::tr("snappy without framing"));
        add(CodecFraming::OldLz4Checksum, DraftModel::tr("LZ4 checksum before 0.10"));
    }
    return choices;
}

DraftContext& DraftModel::context() const {
    return *m_state->context;
}

void DraftModel::stampRecords(std::int64_t nowMs) {
    context().setNow(nowMs);
    bool isChanged = false;
    std::string path;
    visitDraftStructs(m_state->document->expandedBody().root, nullptr, path,
                      [&](DraftStruct& structure, const FieldSpec* /*owner*/, const std::string& /*at*/) {
                          if (structure.spec != &batchFormSpec()) {
                              return true;
                          }
                          if (hasUnstampedRecords(structure)) {
                              forgetEncoding(structure);
                              isChanged = true;
                          }
                          return false;
                      });
    if (isChanged) {
        announce();
    }
}

BatchShape DraftModel::State::shapeOf(const DraftRow& row) const {
    return shapeOfBatch(*rows->structureOf(isBatch(row) ? row : *row.embedding));
}

std::vector<std::shared_ptr<const MessageSpec>> DraftModel::State::embeddable(const DraftRow& row) const {
    if (row.kind != RowKind::Field || row.field->type != FieldType::Bytes || row.embedding != nullptr) {
        return {};
    }
    return embeddableSpecs(texts.registry(), rows->message(row), rows->path(row), versionOf(row));
}

bool DraftModel::State::hidesBlob(const NodeRef& node) const {
    return !showsSecrets && node.isValid() && document->opened()->hides(node);
}

BlobFormat DraftModel::State::blobFormatOf(const DraftRow& row) const {
    if (!isBlobRow(row)) {
        return BlobFormat::None;
    }
    const bool hasInvalidHex =
        row.invalid != nullptr && !row.invalid->text.isEmpty() && row.invalid->format == InvalidInput::kHexFormat;
    return hasInvalidHex ? BlobFormat::Hex : blobFormat(*rows->value(row));
}

std::optional<std::int64_t> DraftModel::State::computedValue(const DraftRow& row) const {
    if (!isInBatchRow(row) || row.kind != RowKind::Field) {
        return std::nullopt;
    }
    if (row.parent->structure == &recordFormSpec() && row.field->jsonName == "timestamp") {
        return context->nowMs;
    }
    const NodeRef node = isComputedField(*row.field) ? nodeOf(row) : NodeRef();
    return node.isValid() ? std::optional(node.node().integer) : std::nullopt;
}

std::optional<QString> DraftModel::State::embeddedName(DraftRow& row) const {
    const DraftRow* batch = isBatch(row) ? &row : nullptr;
    if (hasEmbedded(row) && brokerscope::isArray(row)) {
        batch = folding.foldedChild(*rows, row);
    }
    if (batch != nullptr) {
        const BatchShape shape = shapeOf(*batch);
        const QString name = shape == BatchShape::Batch || shape == BatchShape::Raw ? tr("Batch") : tr("Message set");
        return batch == &row ? QStringLiteral("%1 %2").arg(name).arg(row.number) : name;
    }
    if (isMoreSpec(row.structure)) {
        const auto count = std::ranges::count_if(
            row.structure->fields, [shape = shapeOf(row)](const FieldSpec& field) { return isInShape(field, shape); });
        return countText(static_cast<std::uint64_t>(count), tr("more field"), tr("more fields"));
    }
    const auto* key =
        isRecordHeader(row) ? std::get_if<DraftText>(&draftField(*rows->structureOf(row), "key")) : nullptr;
    if (key != nullptr && !key->bytes.empty()) {
        return shownText(QString::fromStdString(key->bytes));
    }
    return std::nullopt;
}

QString DraftModel::State::batchSummary(const DraftRow& row) const {
    const DraftStruct& batch = *rows->structureOf(row);
    const QString size = byteCountText(encodedBatch(batch).size());
    return shapeOfBatch(batch) == BatchShape::Raw ? withMeaning(size, tr("malformed or too large for rows")) : size;
}

std::optional<QString> DraftModel::State::embeddedText(const DraftRow& row) const {
    if (isBatch(row)) {
        return batchSummary(row);
    }
    if (isInBatchRow(row)) {
        return batchFieldText(row);
    }
    if (!hasEmbedded(row) || rows->isNull(row)) {
        return std::nullopt;
    }
    if (isStructure(row)) {
        const DraftStruct& structure = *rows->structureOf(row);
        const QString name =
            tr("%1 v%2").arg(QString::fromStdString(structure.spec->name)).arg(embeddedVersion(structure));
        const NodeRef node = nodeOf(row);
        const std::string label = node.isValid() ? consumerStructureLabel(texts.registry(), node) : std::string();
        return label.empty() ? name : withMeaning(shownText(QString::fromStdString(label)), name);
    }
    const auto& batches = rows->childrenOf(const_cast<DraftRow&>(row));
    return batches.size() == 1 ? batchSummary(*batches.front()) : countText(batches.size(), tr("batch"), tr("batches"));
}

std::optional<QString> DraftModel::State::batchFieldText(const DraftRow& row) const {
    static const DraftValue kUntouched;
    const DraftValue& value = rows->value(row) != nullptr ? *rows->value(row) : kUntouched;
    const auto* number = std::get_if<std::int64_t>(&value);
    if (row.kind == RowKind::Element) {
        const NodeRef node = nodeOf(row);
        if (node.isValid() && hidesBlob(node.findField("value").value_or(NodeRef()))) {
            return FieldTexts::hiddenText();
        }
        const DraftValue& key = draftField(*structIn(value), "key");
        const QString text = blobText(draftField(*structIn(value), "value"));
        return std::holds_alternative<ByteBuffer>(key) ? withMeaning(blobText(key), text) : text;
    }
    if (isMoreSpec(row.structure)) {
        return isBatch(*row.parent) ? producerText(*rows->structureOf(*row.parent)) : QString();
    }
    if (const DraftArray* array = arrayIn(value); row.field->isArray && !rows->isNull(row)) {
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
                                                    : draftText(texts, *row.field, shown, kBatchFormat);
    };
    const auto computed = number == nullptr ? computedValue(row) : std::nullopt;
    if (!isComputedField(*row.field)) {
        return computed ? std::optional(tr("now")) : std::nullopt;
    }
    if (number != nullptr) {
        return withMeaning(text(*number), tr("overridden"));
    }
    return withMeaning(tr("computed"), computed ? text(*computed) : QString());
}

}  // namespace brokerscope
