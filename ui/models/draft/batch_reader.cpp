#include "ui/models/draft/batch_reader.h"

#include "core/codec/byte_writer.h"
#include "core/codec/decoder.h"
#include "core/codec/encoder.h"
#include "core/records/batch_crc.h"
#include "core/records/batch_header.h"
#include "core/records/compression/decompressor.h"
#include "core/records/record_formats.h"
#include "core/records/writing/batch_composer.h"
#include "core/records/writing/editable_body.h"
#include "core/value/draft/draft_defaults.h"
#include "core/value/draft/draft_elements.h"
#include "ui/models/draft/batch_form.h"
#include "ui/models/draft/batch_writer.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kFormBudget = std::size_t{32} * 1024 * 1024;
constexpr std::size_t kBudgetPerRecord = 256;
constexpr std::size_t kRecordsCountAt = BatchHeader::kSize - sizeof(std::int32_t);

DraftStruct wireFields(const std::shared_ptr<const MessageLayout>& layout, ByteView bytes, const Limits& limits) {
    return draftFromTree(*decodeMessage(layout, std::make_shared<const ByteBuffer>(bytes.begin(), bytes.end()), limits))
        .root;
}

// Moves the values that are neither computed nor defaults, and copies the overrides.
void takeFromWire(DraftStruct& wire, BatchShape shape, DraftStruct& form) {
    for (const FieldSpec& field : wire.spec->fields) {
        const FieldSpec* target = findFormField(*form.spec, field.jsonName);
        if (target != nullptr && isInShape(*target, shape) && !isComputedField(*target) &&
            target->structure != &recordFormSpec() && !isDefault(*target, wire.fields[field.index])) {
            setDraftField(form, field.jsonName, std::move(wire.fields[field.index]));
        }
    }
    for (const auto& [index, fieldOverride] : wire.overrides) {
        if (index == DraftStruct::kTagSection) {
            continue;  // spare bytes of a record, which leave the batch as bytes
        }
        const std::string& name = wire.spec->fields[index].jsonName;
        if (const FieldSpec* target = findFormField(*form.spec, name)) {
            ownerOfField(form, name).overrides.emplace_back(target->index, fieldOverride);
        }
    }
}

void setIfOther(DraftStruct& form, std::string_view name, std::int64_t value, std::int64_t computed) {
    if (value != computed) {
        setDraftField(form, name, value);
    }
}

void takeCrc(ByteView bytes, DraftStruct& form) {
    BatchEntry entry;
    BatchIterator(bytes).next(entry);
    if (const auto crc = checkCrc(entry)) {
        setIfOther(form, "crc", crc->stored, crc->computed);
    }
}

void takeAttributes(std::int64_t attributes, DraftStruct& batch) {
    setIfOther(batch, "compression", attributes & kCompressionMask, 0);
    for (const auto& [name, mask] : kAttributeFlags) {
        if (isInShape(*findFormField(*batch.spec, name), shapeOfBatch(batch))) {
            setIfOther(batch, name, (attributes & mask) != 0 ? 1 : 0, 0);
        }
    }
    setIfOther(batch, "attributes", attributes, computedAttributes(batch));
}

std::int64_t wrappingSum(std::int64_t left, std::int64_t right) {
    return static_cast<std::int64_t>(static_cast<std::uint64_t>(left) + static_cast<std::uint64_t>(right));
}

bool isPlainMessage(const BatchEntry& entry) {
    constexpr std::size_t kAttributesAt = BatchHeader::kMagicAt + 1;
    return entry.kind == EntryKind::Message && entry.bytes.size() > kAttributesAt &&
           (entry.bytes[kAttributesAt] & kCompressionMask) == 0;
}

// Of the plain messages of one magic that begin there.
std::size_t sizeOfMessages(ByteView set, const BatchEntry& first) {
    std::size_t size = 0;
    BatchIterator iterator(set, first.position);
    for (BatchEntry entry; iterator.next(entry) && isPlainMessage(entry) && entry.magic == first.magic;) {
        size += entry.bytes.size();
    }
    return size;
}

}  // namespace

FormBatchReader::FormBatchReader(const Limits& limits, const std::set<std::int64_t>& automaticTimes)
    : m_limits(limits), m_automaticTimes(automaticTimes), m_budget(kFormBudget) {}

bool FormBatchReader::spend(std::size_t bytes, std::size_t records) {
    m_budget -= std::min(m_budget, bytes + (records * kBudgetPerRecord));
    return m_budget > 0;
}

// An unknown codec is read as none, which is how it is written.
std::optional<ByteBuffer> FormBatchReader::decompressed(ByteView bytes, int attributes, int magic, DraftStruct& batch) {
    Decompressor decompressor(m_limits);
    const CompressionType codec = compressionOf(attributes).value_or(CompressionType::None);
    const Decompression done = decompressor.run(codec, bytes, magic);
    if (done.snappy == SnappyFraming::Raw) {
        setDraftField(batch, "framing", static_cast<std::int64_t>(CodecFraming::RawSnappy));
    } else if (std::ranges::count(done.findings, MessageId::Lz4ChecksumLegacy, &Diagnostic::id) > 0) {
        setDraftField(batch, "framing", static_cast<std::int64_t>(CodecFraming::OldLz4Checksum));
    }
    if (!spend(decompressor.output().size(), 0) || !done.whole) {
        return std::nullopt;
    }
    if (codec != CompressionType::None) {
        setDraftField(batch, "readCompressed", ByteBuffer(bytes.begin(), bytes.end()));
        setDraftField(batch, "readFraming", draftInteger(batch, "framing"));
    }
    return decompressor.takeOutput();
}

void FormBatchReader::addRecord(DraftStruct& batch, DraftStruct& wire, std::int64_t time) {
    const BatchShape shape = shapeOfBatch(batch);
    auto record = std::make_unique<DraftStruct>(makeStruct(recordFormSpec()));
    takeFromWire(wire, shape, *record);
    const bool isAutomatic = shape == BatchShape::Messages0 || m_automaticTimes.contains(time);
    m_automaticMs = isAutomatic ? time : m_automaticMs;
    setDraftField(*record, "timestamp", isAutomatic ? DraftValue() : DraftValue(time));
    arrayIn(draftField(batch, "records"))->elements.emplace_back(std::move(record));
}

bool FormBatchReader::readBatch(ByteView bytes, DraftStruct& batch) {
    const BatchHeader header = BatchHeader::read(bytes);
    auto plain = decompressed(bytes.subspan(BatchHeader::kSize), header.attributes, kBatchFormat, batch);
    constexpr std::size_t kMinRecordSize = 7;
    if (!plain || !spend(0, std::min(static_cast<std::size_t>(header.recordsCount), plain->size() / kMinRecordSize))) {
        return false;
    }
    plain->insert(plain->begin(), bytes.begin(), bytes.begin() + BatchHeader::kSize);
    ByteWriter::storeFixed(plain->data() + sizeof(header.baseOffset), plain->size() - BatchHeader::kLengthEnd,
                           sizeof(header.batchLength));
    DraftStruct wire = wireFields(RecordFormats::embedded().batch(), *plain, m_limits);
    takeFromWire(wire, BatchShape::Batch, batch);
    std::vector<std::int64_t> timeDeltas;
    std::int64_t offsetDelta = 0;
    for (const DraftValue& element : recordsOfBatch(wire)) {
        DraftStruct& record = *structIn(element);
        offsetDelta = draftInteger(record, "offsetDelta");
        timeDeltas.push_back(draftInteger(record, "timestampDelta"));
        addRecord(batch, record, wrappingSum(header.baseTimestamp, timeDeltas.back()));
        setIfOther(*structIn(recordsOfBatch(batch).back()), "offsetDelta", offsetDelta, std::ssize(timeDeltas) - 1);
    }
    setIfOther(batch, "lastOffsetDelta", header.lastOffsetDelta, offsetDelta);
    setIfOther(batch, "baseTimestamp", header.baseTimestamp,
               timeDeltas.empty() ? -1 : wrappingSum(header.baseTimestamp, timeDeltas.front()));
    setDraftField(batch, "readBaseTimestamp", cloneValue(draftField(batch, "baseTimestamp")));
    setIfOther(batch, "maxTimestamp", header.maxTimestamp,
               wrappingSum(header.baseTimestamp, timeDeltas.empty() ? 0 : std::ranges::max(timeDeltas)));
    const ByteBuffer again = writeFormBatch(batch, m_automaticMs);  // still uncompressed
    takeAttributes(header.attributes, batch);
    takeCrc(bytes, batch);
    return std::ranges::equal(ByteView(again).subspan(std::min(kRecordsCountAt, again.size())),
                              ByteView(*plain).subspan(kRecordsCountAt));
}

bool FormBatchReader::readMessages(ByteView set, DraftStruct& batch) {
    const int magic = static_cast<int>(draftInteger(batch, "format"));
    BatchIterator iterator(set);
    for (BatchEntry entry; iterator.next(entry);) {
        if (entry.kind != EntryKind::Message || entry.magic != magic || !spend(entry.bytes.size(), 1)) {
            return false;
        }
        DraftStruct wire = wireFields(RecordFormats::embedded().message(magic), entry.bytes, m_limits);
        addRecord(batch, wire, draftInteger(wire, "timestamp"));
        DraftStruct& record = *structIn(recordsOfBatch(batch).back());
        setIfOther(record, "offset", entry.offset, std::ssize(recordsOfBatch(batch)) - 1);
        takeCrc(entry.bytes, record);
    }
    return std::ranges::equal(writeFormBatch(batch, m_automaticMs), set);
}

bool FormBatchReader::readWrapper(ByteView bytes, DraftStruct& batch) {
    const int magic = static_cast<int>(draftInteger(batch, "format"));
    const DraftStruct wire = wireFields(RecordFormats::embedded().message(magic), bytes, m_limits);
    const auto* value = std::get_if<ByteBuffer>(&draftField(wire, "value"));
    if (value == nullptr || !wire.overrides.empty() || !std::holds_alternative<DraftNull>(draftField(wire, "key"))) {
        return false;
    }
    const std::int64_t attributes = draftInteger(wire, "attributes");
    const auto set = decompressed(*value, static_cast<int>(attributes), magic, batch);
    if (!set || !readMessages(*set, batch)) {
        return false;
    }
    // What the wrapper of these messages would be.
    const auto& layout = RecordFormats::embedded().message(magic);
    const DraftStruct computed = wireFields(
        layout, composeWrapper(ValueDraft::fromDefaults(layout->spec), magic, CompressionType::None, *set), m_limits);
    for (const std::string_view name : {"offset", "timestamp"}) {
        setIfOther(batch, name, draftInteger(wire, name), draftInteger(computed, name));
    }
    takeAttributes(attributes, batch);
    takeCrc(bytes, batch);
    return true;
}

std::vector<DraftValue> FormBatchReader::read(ByteView set) {
    std::vector<DraftValue> batches;
    BatchEntry entry;
    for (std::size_t position = 0; BatchIterator(set, position).next(entry);) {
        auto batch = std::make_unique<DraftStruct>(makeStruct(batchFormSpec()));
        setDraftField(*batch, "records", std::make_unique<DraftArray>());
        ByteView bytes = set.subspan(position);
        bool isRead = false;
        if (entry.kind == EntryKind::Batch && spend(0, 1)) {
            bytes = entry.bytes;
            isRead = readBatch(bytes, *batch);
        } else if (entry.kind == EntryKind::Message && spend(0, 1)) {
            setDraftField(*batch, "format", std::int64_t{entry.magic});
            bytes = isPlainMessage(entry) ? bytes.first(sizeOfMessages(set, entry)) : entry.bytes;
            isRead = isPlainMessage(entry) ? readMessages(bytes, *batch) : readWrapper(bytes, *batch);
        }
        if (!isRead) {
            *batch = makeStruct(batchFormSpec());
        }
        // A time that was never set must not be sent, so such a batch is written anew.
        if (!isRead || m_automaticMs != kUnsetRecordTime || !hasUnstampedRecords(*batch)) {
            setDraftField(*batch, isRead ? "encoded" : "bytes", ByteBuffer(bytes.begin(), bytes.end()));
        }
        batches.emplace_back(std::move(batch));
        position += bytes.size();
    }
    return batches;
}

}  // namespace brokerscope
