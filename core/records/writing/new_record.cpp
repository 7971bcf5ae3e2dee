#include "core/records/writing/new_record.h"

#include "core/codec/byte_writer.h"
#include "core/records/batch_header.h"
#include "core/records/compression/compressor.h"
#include "core/records/compression/crc.h"

#include <algorithm>
#include <chrono>

namespace brokerscope {
namespace {

void putRecordField(ByteWriter& out, std::optional<ByteView> bytes) {
    out.putZigzag(bytes ? std::ssize(*bytes) : -1);
    out.putBytes(bytes.value_or(ByteView()));
}

// All but its length.
void putRecordBody(ByteWriter& out, const NewRecord& record, std::int64_t timestampDelta, std::int64_t offsetDelta) {
    out.putByte(0);  // attributes
    out.putZigzag(timestampDelta);
    out.putZigzag(offsetDelta);
    putRecordField(out, record.key);
    putRecordField(out, record.value);
    out.putZigzag(std::ssize(record.headers));
    for (const NewRecord::Header& header : record.headers) {
        putRecordField(out, asBytes(header.key));
        putRecordField(out, header.value);
    }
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

// composeBatch() gives the same bytes, but its drafts and spans cost more than all the rest of a producer.
ByteBuffer sequencedBatch(std::span<const NewRecord> records, CompressionType compression,
                          const BatchSequence& sequence) {
    using namespace std::chrono;
    const std::int64_t nowMs = duration_cast<milliseconds>(system_clock::now().time_since_epoch()).count();
    const std::int64_t baseMs = records.front().timestampMs.value_or(nowMs);
    std::int64_t maxMs = baseMs;
    std::int64_t count = 0;
    ByteWriter all;
    ByteWriter one;
    for (const NewRecord& record : records) {
        const std::int64_t ms = record.timestampMs.value_or(nowMs);
        maxMs = std::max(maxMs, ms);
        one.rewind(0);
        putRecordBody(one, record, ms - baseMs, count++);
        putRecordField(all, one.written());
    }
    const ByteBuffer content =
        compression == CompressionType::None ? all.finish() : compressBytes(compression, all.written());
    ByteWriter out(BatchHeader::kSize + content.size());
    const auto put = [&out](auto value, std::uint32_t size) { out.putFixed(static_cast<std::uint64_t>(value), size); };
    put(0, 8);  // base offset
    put(BatchHeader::kSize - BatchHeader::kLengthEnd + content.size(), 4);
    put(-1, 4);  // partition leader epoch
    put(2, 1);   // magic
    put(0, 4);   // CRC
    put(compression, 2);
    put(count - 1, 4);
    put(baseMs, 8);
    put(maxMs, 8);
    put(sequence.producerId, 8);
    put(sequence.producerEpoch, 2);
    put(sequence.baseSequence, 4);
    put(count, 4);
    out.putBytes(content);
    out.patchInt32(BatchHeader::kCrcAt,
                   static_cast<std::int32_t>(crc32c(out.written().subspan(BatchHeader::kAttributesAt))));
    return out.finish();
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
