#include "core/records/new_record.h"

#include "core/records/batch_composer.h"
#include "core/records/record_formats.h"

#include <chrono>

namespace brokerscope {
namespace {

DraftValue& draftField(DraftStruct& structure, std::string_view name) {
    return structure.fields[structure.spec->find(name)->index];
}

DraftStruct& appendDraftElement(DraftStruct& structure, std::string_view name) {
    DraftValue& field = draftField(structure, name);
    if (std::holds_alternative<std::monostate>(field)) {
        field = std::make_unique<DraftArray>();
    }
    auto element = std::make_unique<DraftStruct>(makeStruct(*structure.spec->find(name)->structure));
    DraftStruct& appended = *element;
    std::get<std::unique_ptr<DraftArray>>(field)->elements.emplace_back(std::move(element));
    return appended;
}

DraftValue bytesOrNull(const std::optional<ByteBuffer>& bytes) {
    return bytes ? DraftValue(*bytes) : DraftValue(DraftNull{});
}

std::uint32_t littleEndianWord(ByteView bytes) {
    std::uint32_t word = 0;
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        word |= std::uint32_t{bytes[i]} << (8 * i);
    }
    return word;
}

}  // namespace

std::size_t NewRecord::maxSize() const {
    constexpr std::size_t kMaxRecordOverhead = 36;
    constexpr std::size_t kMaxHeaderOverhead = 10;
    std::size_t size = kMaxRecordOverhead + (key ? key->size() : 0) + (value ? value->size() : 0);
    for (const Header& header : headers) {
        size += kMaxHeaderOverhead + header.key.size() + (header.value ? header.value->size() : 0);
    }
    return size;
}

ByteBuffer batchOfRecords(std::span<const NewRecord> records, CompressionType compression) {
    return sequencedBatch(records, compression, {});
}

ByteBuffer sequencedBatch(std::span<const NewRecord> records, CompressionType compression,
                          const BatchSequence& sequence) {
    using namespace std::chrono;
    const std::int64_t nowMs = duration_cast<milliseconds>(system_clock::now().time_since_epoch()).count();
    const std::int64_t baseMs = records.front().timestampMs.value_or(nowMs);
    ValueDraft batch = ValueDraft::fromDefaults(RecordFormats::embedded().batch()->spec);
    draftField(batch.root, "attributes") = static_cast<std::int64_t>(compression);
    draftField(batch.root, "baseTimestamp") = baseMs;
    draftField(batch.root, "producerId") = std::int64_t{sequence.producerId};
    draftField(batch.root, "producerEpoch") = std::int64_t{sequence.producerEpoch};
    draftField(batch.root, "baseSequence") = std::int64_t{sequence.baseSequence};
    for (const NewRecord& record : records) {
        DraftStruct& element = appendDraftElement(batch.root, "records");
        draftField(element, "timestampDelta") = record.timestampMs.value_or(nowMs) - baseMs;
        draftField(element, "key") = bytesOrNull(record.key);
        draftField(element, "value") = bytesOrNull(record.value);
        for (const NewRecord::Header& header : record.headers) {
            DraftStruct& written = appendDraftElement(element, "headers");
            draftField(written, "key") = DraftText{header.key};
            draftField(written, "value") = bytesOrNull(header.value);
        }
    }
    return *composeBatch(batch)->bytes;
}

std::int32_t partitionOfKey(ByteView key, std::int32_t partitions) {
    constexpr std::uint32_t kKafkaSeed = 0x9747b28c;
    constexpr std::uint32_t kMultiplier = 0x5bd1e995;
    std::uint32_t hash = kKafkaSeed ^ static_cast<std::uint32_t>(key.size());
    for (; key.size() >= 4; key = key.subspan(4)) {
        const std::uint32_t word = littleEndianWord(key.first(4)) * kMultiplier;
        hash = (hash * kMultiplier) ^ ((word ^ (word >> 24)) * kMultiplier);
    }
    if (!key.empty()) {
        hash = (hash ^ littleEndianWord(key)) * kMultiplier;
    }
    hash = (hash ^ (hash >> 13)) * kMultiplier;
    return static_cast<std::int32_t>((hash ^ (hash >> 15)) & 0x7fffffff) % partitions;
}

}  // namespace brokerscope
