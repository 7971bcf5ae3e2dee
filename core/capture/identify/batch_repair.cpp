#include "core/capture/identify/batch_repair.h"

#include "core/codec/byte_reader.h"
#include "core/codec/byte_writer.h"
#include "core/records/batch_header.h"
#include "core/records/compression/crc.h"
#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::size_t kBatchLengthAt = BatchHeader::kLengthEnd - sizeof(std::int32_t);
constexpr auto kRecordVarints =
    std::to_array<std::string_view>({"length", "timestampDelta", "offsetDelta", "keyLength", "valueLength",
                                     "headersCount", "headerKeyLength", "headerValueLength", "every varint"});

// Copies records, reading one kind of their varints, or all, without zigzag; or their timestamps as single bytes.
class RecordRecoder {
public:
    enum Role : std::uint8_t {
        Length,
        Timestamp,
        Offset,
        Key,
        Value,
        Headers,
        HeaderKey,
        HeaderValue,
        All,
        TimestampByte,
        Neither
    };

    RecordRecoder(ByteView batch, Role plain) : m_batch(batch), m_plain(plain) {}

    // Nothing: they do not fit that way.
    std::optional<ByteBuffer> recode() {
        ByteWriter out;
        out.putBytes(m_batch.first(BatchHeader::kSize));
        for (std::int32_t left = BatchHeader::read(m_batch).recordsCount; left > 0 && m_fits; --left) {
            const std::int64_t length = copyVarint(Length, 0);
            const std::size_t start = m_at;
            m_record.rewind(0);
            copyBytes(1);
            copyVarint(Timestamp, INT64_MIN);
            copyVarint(Offset, 0);
            copyBytes(copyVarint(Key, -1));
            copyBytes(copyVarint(Value, -1));
            for (std::int64_t headers = copyVarint(Headers, 0); headers > 0 && m_fits; --headers) {
                copyBytes(copyVarint(HeaderKey, 0));
                copyBytes(copyVarint(HeaderValue, -1));
            }
            m_fits = m_fits && m_at - start == static_cast<std::uint64_t>(length);
            out.putZigzag(m_record.position());
            out.putBytes(m_record.written());
        }
        return m_fits && m_at == m_batch.size() ? std::optional(out.finish()) : std::nullopt;
    }

    ByteSpan firstPlain() const { return m_firstPlain; }

private:
    std::int64_t copyVarint(Role role, std::int64_t min) {
        const bool isPlain = m_plain == role || m_plain == All;
        SignedVarint read = readVarlong(m_batch.subspan(m_at));
        if (m_plain == TimestampByte && role == Timestamp && m_at < m_batch.size()) {
            const std::uint8_t byte = m_batch[m_at];
            if (read.size != 1 && m_firstPlain.length == 0) {
                m_firstPlain = {BufferId::Main, m_at, 1};
            }
            read.value = (byte >> 1U) ^ -(byte & 1);
            read.size = 1;
        }
        if (isPlain) {
            const std::uint64_t doubled = static_cast<std::uint64_t>(read.value) * 2;
            read.value = static_cast<std::int64_t>(read.value < 0 ? ~doubled : doubled);
        }
        if (isPlain && read.value == UINT32_MAX) {
            read.value = -1;
        }
        if (isPlain && read.value != 0 && m_firstPlain.length == 0) {
            m_firstPlain = {BufferId::Main, m_at, read.size};
        }
        m_fits = m_fits && read.size > 0 && read.value >= min;
        m_at += read.size;
        m_record.putZigzag(read.value);
        return read.value;
    }

    void copyBytes(std::int64_t count) {
        m_fits = m_fits && count <= std::ssize(m_batch.subspan(m_at));
        if (m_fits && count > 0) {
            m_record.putBytes(m_batch.subspan(m_at, static_cast<std::size_t>(count)));
            m_at += static_cast<std::size_t>(count);
        }
    }

    ByteView m_batch;
    Role m_plain;
    std::size_t m_at = BatchHeader::kSize;
    ByteWriter m_record;
    ByteSpan m_firstPlain;
    bool m_fits = true;
};

std::optional<RepairedBatches> repairVarints(ByteView batch, std::size_t offset) {
    for (std::size_t role = 0; role < RecordRecoder::Neither; ++role) {
        RecordRecoder recoder(batch, static_cast<RecordRecoder::Role>(role));
        auto bytes = recoder.recode();
        if (!bytes) {
            continue;
        }
        ByteSpan span = recoder.firstPlain();
        span.offset += offset;
        if (role == RecordRecoder::TimestampByte) {
            return RepairedBatches{{"varintAsByte", span, "records",
                                    fmt::format("timestampDelta is written as one byte, first at byte {}: it is a "
                                                "varlong, which takes two bytes from 64 on",
                                                span.offset)},
                                   std::move(*bytes)};
        }
        return RepairedBatches{
            {"missingZigzag", span, "records",
             fmt::format("{} is written without zigzag, first at byte {}: a record stores n as 2n, and -1 as 1",
                         kRecordVarints.at(role), span.offset)},
            std::move(*bytes)};
    }
    return std::nullopt;
}

// Of the batch that `rest` starts with, which is at `offset`. Sets `size` to its true size; 0: that is unknown.
std::optional<RepairedBatches> repairBatch(ByteView rest, std::size_t offset, std::size_t& size) {
    const BatchHeader header = BatchHeader::read(rest);
    const auto hasChecksum = [&](std::int64_t end, auto checksum) {
        return end >= std::int64_t{BatchHeader::kSize} && end <= std::ssize(rest) &&
               checksum(rest.first(static_cast<std::size_t>(end)).subspan(BatchHeader::kAttributesAt)) == header.crc;
    };
    const std::int64_t length = header.batchLength;
    const std::int64_t stated = length + std::int64_t{BatchHeader::kLengthEnd};
    // The length may count from the start, from itself, from the attributes or from the records.
    const auto ends = std::to_array<std::int64_t>(
        {stated, std::ssize(rest), length, length + std::int64_t{kBatchLengthAt},
         length + std::int64_t{BatchHeader::kAttributesAt}, length + std::int64_t{BatchHeader::kSize}});
    const auto end = std::ranges::find_if(ends, [&](std::int64_t one) { return hasChecksum(one, crc32c); });
    if (end == ends.end() && !hasChecksum(stated, crc32Ieee)) {
        size = 0;
        return std::nullopt;
    }
    size = static_cast<std::size_t>(end != ends.end() ? *end : stated);
    const ByteView batch = rest.first(size);
    const auto atField = [&](std::string_view kind, std::size_t at, const char* path, const std::string& cause) {
        return RepairedBatches{{kind,
                                {BufferId::Main, offset + at, sizeof(std::int32_t)},
                                path,
                                fmt::format("the value at byte {} is {}", offset + at, cause)},
                               {batch.begin(), batch.end()}};
    };
    if (end == ends.end()) {
        return atField("crc32", BatchHeader::kCrcAt, "crc", "a CRC-32 (IEEE), but a batch has a CRC-32C (Castagnoli)");
    }
    if (*end != stated) {
        return atField("batchLength", kBatchLengthAt, "batchLength",
                       fmt::format("{}, but must count the {} bytes of the batch after it", length,
                                   size - BatchHeader::kLengthEnd));
    }
    const bool isValid =
        header.compression() != CompressionType::None || RecordRecoder(batch, RecordRecoder::Neither).recode();
    return isValid ? std::nullopt : repairVarints(batch, offset);
}

}  // namespace

std::optional<RepairedBatches> repairBatches(ByteView set, std::size_t offset) {
    std::optional<EncodingRepair> first;
    ByteWriter out;
    std::size_t size = 1;
    for (int index = 0; size > 0 && set.size() >= BatchHeader::kSize && set[BatchHeader::kMagicAt] == 2; ++index) {
        auto batch = repairBatch(set, offset, size);
        if (batch) {
            ByteBuffer& bytes = batch->bytes;
            ByteWriter::storeFixed(&bytes[kBatchLengthAt], bytes.size() - BatchHeader::kLengthEnd,
                                   sizeof(std::int32_t));
            ByteWriter::storeFixed(&bytes[BatchHeader::kCrcAt],
                                   crc32c(ByteView(bytes).subspan(BatchHeader::kAttributesAt)), sizeof(std::int32_t));
            batch->first.path.insert(0, fmt::format("batches[{}].", index));
            first = first.value_or(batch->first);
        }
        out.putBytes(batch ? ByteView(batch->bytes) : set.first(size));
        set = set.subspan(size);
        offset += size;
    }
    out.putBytes(set);
    return first ? std::optional(RepairedBatches{*first, out.finish()}) : std::nullopt;
}

}  // namespace brokerscope
