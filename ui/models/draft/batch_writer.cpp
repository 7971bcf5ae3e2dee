#include "ui/models/draft/batch_writer.h"

#include "core/codec/byte_writer.h"
#include "core/records/record_formats.h"
#include "core/records/writing/batch_composer.h"
#include "core/value/draft/draft_elements.h"
#include "ui/models/draft/batch_form.h"

namespace brokerscope {
namespace {

// Copies values and overrides by their names, except the records themselves.
void copyToWire(const DraftStruct& form, BatchShape shape, DraftStruct& wire) {
    const auto targetOf = [&](const FieldSpec& field) {
        return isInShape(field, shape) ? wire.spec->find(field.jsonName) : nullptr;
    };
    for (const FieldSpec& field : form.spec->fields) {
        const DraftValue& value = form.fields[field.index];
        if (std::holds_alternative<std::monostate>(value) || field.structure == &recordFormSpec()) {
            continue;
        }
        if (const DraftStruct* more = structIn(value)) {
            copyToWire(*more, shape, wire);
        } else if (const FieldSpec* target = targetOf(field)) {
            wire.fields[target->index] = cloneValue(value);
        }
    }
    for (const auto& [index, fieldOverride] : form.overrides) {
        if (const FieldSpec* target = targetOf(form.spec->fields[index])) {
            wire.overrides.emplace_back(target->index, fieldOverride);
        }
    }
}

std::int64_t integerOr(const DraftValue& value, std::int64_t otherwise) {
    const auto* number = std::get_if<std::int64_t>(&value);
    return number != nullptr ? *number : otherwise;
}

// The other bytes are then written for `computed`, while the field's own bytes have the form's value.
void writeOverComputed(const DraftStruct& batch, std::string_view name, DraftValue computed, DraftStruct& wire) {
    setDraftField(wire, name, std::move(computed));
    if (const auto* number = std::get_if<std::int64_t>(&draftField(batch, name))) {
        const FieldSpec& field = *wire.spec->find(name);
        ByteWriter bytes;
        bytes.putFixed(static_cast<std::uint64_t>(*number), fixedSize(field.type));
        FieldOverride raw;
        raw.bytes = bytes.finish();
        wire.overrides.emplace_back(field.index, std::move(raw));
    }
}

ValueDraft wireHead(const DraftStruct& batch, const MessageLayout& layout) {
    ValueDraft head = ValueDraft::fromDefaults(layout.spec);
    copyToWire(batch, shapeOfBatch(batch), head.root);
    writeOverComputed(batch, "attributes", computedAttributes(batch), head.root);
    return head;
}

CompressionForm compressionFormOf(const DraftStruct& batch) {
    const auto framing = static_cast<CodecFraming>(draftInteger(batch, "framing"));
    CompressionForm form{framing == CodecFraming::RawSnappy, framing == CodecFraming::OldLz4Checksum};
    const auto* read = std::get_if<ByteBuffer>(&draftField(batch, "readCompressed"));
    if (read != nullptr && draftInteger(batch, "framing") == draftInteger(batch, "readFraming")) {
        form.earlier = *read;
    }
    return form;
}

ByteBuffer writeRecordBatch(const DraftStruct& batch, std::int64_t nowMs) {
    ValueDraft head = wireHead(batch, *RecordFormats::embedded().batch());
    const StructSpec& wireRecord = *head.root.spec->find("records")->structure;
    auto records = std::make_unique<DraftArray>();
    DraftValue base = cloneValue(draftField(batch, "readBaseTimestamp"));
    for (const DraftValue& element : recordsOfBatch(batch)) {
        const std::int64_t time = integerOr(draftField(*structIn(element), "timestamp"), nowMs);
        const std::int64_t baseTime = integerOr(base, time);
        base = baseTime;
        auto record = std::make_unique<DraftStruct>(makeStruct(wireRecord));
        copyToWire(*structIn(element), BatchShape::Batch, *record);
        setDraftField(
            *record, "timestampDelta",
            static_cast<std::int64_t>(static_cast<std::uint64_t>(time) - static_cast<std::uint64_t>(baseTime)));
        records->elements.emplace_back(std::move(record));
    }
    writeOverComputed(batch, "baseTimestamp", std::move(base), head.root);
    setDraftField(head.root, "records", std::move(records));
    return composeBatch(std::move(head), compressionFormOf(batch));
}

ByteBuffer writeMessageSet(const DraftStruct& batch, std::int64_t nowMs) {
    const int magic = static_cast<int>(draftInteger(batch, "format"));
    const BatchShape shape = shapeOfBatch(batch);
    const MessageLayout& layout = *RecordFormats::embedded().message(magic);
    std::vector<ValueDraft> messages;
    for (const DraftValue& element : recordsOfBatch(batch)) {
        DraftStruct& message = messages.emplace_back(ValueDraft::fromDefaults(layout.spec)).root;
        setDraftField(message, "timestamp", nowMs);
        copyToWire(*structIn(element), shape, message);
    }
    ByteBuffer set = composeMessages(messages, magic);
    const auto codec = static_cast<int>(draftInteger(batch, "compression"));
    if (codec == 0) {
        return set;
    }
    return composeWrapper(wireHead(batch, layout), magic, compressionOf(codec).value_or(CompressionType::None), set,
                          compressionFormOf(batch));
}

}  // namespace

std::int64_t computedAttributes(const DraftStruct& batch) {
    std::int64_t attributes = draftInteger(batch, "compression") & kCompressionMask;
    for (const auto& [name, mask] : kAttributeFlags) {
        if (draftInteger(batch, name) != 0 && isInShape(*findFormField(*batch.spec, name), shapeOfBatch(batch))) {
            attributes |= mask;
        }
    }
    return attributes;
}

ByteBuffer writeFormBatch(const DraftStruct& batch, std::int64_t nowMs) {
    return shapeOfBatch(batch) == BatchShape::Batch ? writeRecordBatch(batch, nowMs) : writeMessageSet(batch, nowMs);
}

}  // namespace brokerscope
