#include "core/capture/identify/batch_repair.h"

#include "core/capture/identify/mistake_walk.h"
#include "core/capture/identify/record_repair.h"
#include "core/capture/identify/repair_text.h"
#include "core/codec/byte_writer.h"
#include "core/exchange/document/batch_checker.h"
#include "core/records/batch_header.h"
#include "core/records/compression/crc.h"

#include <algorithm>
#include <array>
#include <climits>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <functional>

namespace brokerscope {
namespace {

constexpr std::size_t kBatchLengthAt = BatchHeader::kLengthEnd - sizeof(std::int32_t);
constexpr std::size_t kCodecAt = BatchHeader::kAttributesAt + 1;
constexpr std::size_t kLastOffsetDeltaAt = BatchHeader::kAttributesAt + sizeof(std::int16_t);
constexpr std::size_t kRecordsCountAt = BatchHeader::kSize - sizeof(std::int32_t);

struct BatchHeaderField {
    std::string_view name;
    std::size_t at;
    std::uint32_t size;
};

// Without batchLength, magic and crc, by which a batch is recognized.
constexpr auto kBatchHeaderFields = std::to_array<BatchHeaderField>({{"baseOffset", 0, 8},
                                                                     {"partitionLeaderEpoch", 12, 4},
                                                                     {"attributes", 21, 2},
                                                                     {"lastOffsetDelta", 23, 4},
                                                                     {"baseTimestamp", 27, 8},
                                                                     {"maxTimestamp", 35, 8},
                                                                     {"producerId", 43, 8},
                                                                     {"producerEpoch", 51, 2},
                                                                     {"baseSequence", 53, 4},
                                                                     {"recordsCount", 57, 4}});

ByteBuffer splicedBatch(ByteView batch, const ByteSplice& splice) {
    ByteWriter out(batch.size() + splice.bytes.size());
    out.putBytes(batch.first(splice.offset));
    out.putBytes(splice.bytes);
    out.putBytes(batch.subspan(splice.offset + splice.length));
    return out.finish();
}

void sealBatch(ByteBuffer& batch) {
    ByteWriter::storeFixed(&batch[kBatchLengthAt], batch.size() - BatchHeader::kLengthEnd, sizeof(std::int32_t));
    ByteWriter::storeFixed(&batch[BatchHeader::kCrcAt], crc32c(ByteView(batch).subspan(BatchHeader::kAttributesAt)),
                           sizeof(std::int32_t));
}

bool hasRightChecksum(ByteView batch) {
    return BatchHeader::read(batch).crc == crc32c(batch.subspan(BatchHeader::kAttributesAt));
}

// Whether a client would write such numbers.
bool isUsualHeader(const BatchHeader& header) {
    constexpr std::int64_t kMaxUsualNumber = std::int64_t{1} << 44;  // as a time, the year 2527
    const auto isUsual = [](std::int64_t number) { return number >= -1 && number < kMaxUsualNumber; };
    return header.magic == 2 && header.unknownAttributes() == 0 && header.recordsCount > 0 &&
           header.lastOffsetDelta == header.recordsCount - 1 && isUsual(header.baseOffset) &&
           isUsual(header.partitionLeaderEpoch) && isUsual(header.baseTimestamp) && isUsual(header.maxTimestamp) &&
           isUsual(header.producerId) && isUsual(header.producerEpoch) && isUsual(header.baseSequence) &&
           (header.producerId >= 0 || header.baseSequence <= 0);
}

// Undoes a field that was written with `written` bytes.
ByteSplice resizedField(ByteView batch, const BatchHeaderField& field, std::uint32_t written) {
    std::int64_t value = field.at == 0 || field.at == BatchHeader::kAttributesAt ? 0 : -1;
    if (written > 0) {
        value = static_cast<std::int8_t>(batch[field.at]) < 0 ? -1 : 0;
        for (const std::uint8_t byte : batch.subspan(field.at, written)) {
            value = static_cast<std::int64_t>(static_cast<std::uint64_t>(value) << 8U | byte);
        }
    }
    // Each of these two follows from the other.
    if (field.at == kRecordsCountAt && written <= 1) {
        value = BatchHeader::read(batch).lastOffsetDelta + std::int64_t{1};
    } else if (field.at == kLastOffsetDeltaAt && written == 0) {
        value = readInteger(FieldType::Int32, &batch[kRecordsCountAt - field.size]) - 1;
    }
    return {field.at, written, fixedBytes(value, field.size)};
}

// How the stored checksum was computed instead. Empty: in no known way.
std::string_view checksumMistake(ByteView batch) {
    const std::uint32_t stored = BatchHeader::read(batch).crc;
    const std::uint32_t right = crc32c(batch.subspan(BatchHeader::kAttributesAt));
    if (stored == 0) {
        return "0 instead of the CRC-32C";
    }
    if (stored == ~right) {
        return "the CRC-32C lacks its final inversion";
    }
    ByteBuffer swapped = fixedBytes(right, sizeof right);
    std::ranges::reverse(swapped);
    if (swapped == fixedBytes(stored, sizeof stored)) {
        return "the CRC-32C is little-endian";
    }
    if (stored == crc32c(batch.subspan(BatchHeader::kSize)) || stored == crc32c(batch.subspan(kRecordsCountAt))) {
        return "the CRC-32C covers only the records";
    }
    for (const std::size_t placeholder : {sizeof stored, std::size_t{0}}) {
        const ByteBuffer bytes = splicedBatch(batch, {BatchHeader::kCrcAt, sizeof stored, ByteBuffer(placeholder)});
        for (const std::size_t start :
             {std::size_t{0}, kBatchLengthAt, BatchHeader::kLengthEnd, BatchHeader::kMagicAt, BatchHeader::kCrcAt}) {
            if (stored == crc32c(ByteView(bytes).subspan(start))) {
                return "the CRC-32C covers bytes before attributes";
            }
        }
    }
    return {};
}

// Of the faulty batch at the start of `rest`, which has at least a header's bytes.
class BatchRepair {
public:
    BatchRepair(ByteView rest, std::size_t offset, BatchChecker& checker)
        : m_rest(rest), m_header(BatchHeader::read(rest)), m_offset(offset), m_checker(checker) {}

    std::optional<RepairedBatches> find() {
        const std::int64_t stated = m_header.batchLength + std::int64_t{BatchHeader::kLengthEnd};
        if (endWhere(hasRightChecksum)) {
            return std::ssize(m_batch) == stated ? repairContent() : repairLength();
        }
        if (m_header.magic == 2 && endWhere([this](ByteView batch) {
                return m_header.crc == crc32Ieee(batch.subspan(BatchHeader::kAttributesAt));
            })) {
            return repairChecksum("crc32", "CRC-32 instead of CRC-32C",
                                  "a batch has a CRC-32C (Castagnoli), not a CRC-32 (IEEE)");
        }
        const bool isWhole = stated >= std::int64_t{BatchHeader::kSize} && stated <= std::ssize(m_rest);
        m_batch = isWhole ? m_rest.first(static_cast<std::size_t>(stated)) : m_rest;
        if (const auto mistake = isWhole && m_header.magic == 2 ? checksumMistake(m_batch) : ""; !mistake.empty()) {
            return repairChecksum(
                "checksum", mistake,
                fmt::format("{}. The checksum is the CRC-32C from attributes to the end of the batch", mistake));
        }
        return repairWidth(false);
    }

    std::size_t size() const { return m_batch.size(); }  // of the original, after find() has succeeded

private:
    // The length may count from the start, from itself, from the checksum, from the attributes or from the records.
    bool endWhere(const std::function<bool(ByteView)>& hasChecksum) {
        const auto from = [this](std::size_t at) { return m_header.batchLength + static_cast<std::int64_t>(at); };
        const std::array ends{
            from(BatchHeader::kLengthEnd), std::int64_t{std::ssize(m_rest)}, from(0),
            from(kBatchLengthAt),          from(BatchHeader::kCrcAt),        from(BatchHeader::kAttributesAt),
            from(BatchHeader::kSize)};
        return std::ranges::any_of(ends, [&](std::int64_t end) {
            if (end < std::int64_t{BatchHeader::kSize} || end > std::ssize(m_rest)) {
                return false;
            }
            m_batch = m_rest.first(static_cast<std::size_t>(end));
            return hasChecksum(m_batch);
        });
    }

    bool isValid(ByteBuffer& batch) {
        sealBatch(batch);
        return !m_checker.firstFault(batch) && m_checker.bytesLeft() > 0;
    }

    RepairedBatches repaired(std::string_view kind, std::string_view field, const ByteSplice& splice,
                             std::string_view summary, std::string_view rule) const {
        ByteBuffer bytes = splicedBatch(m_batch, splice);
        sealBatch(bytes);
        return {{.kind = kind,
                 .span = {BufferId::Main, m_offset + splice.offset, splice.length},
                 .path = std::string(field),
                 .message = fmt::format("{}. {}", rule, correctionText(m_batch, splice, m_offset)),
                 .summary = std::string(summary)},
                std::move(bytes)};
    }

    bool helps(const ByteSplice& splice) {
        ByteBuffer bytes = splicedBatch(m_batch, splice);
        return isValid(bytes);
    }

    static ByteSplice int32At(std::size_t at, std::int64_t value) {
        return {at, sizeof(std::int32_t), fixedBytes(value, sizeof(std::int32_t))};
    }

    RepairedBatches repairLength() const {
        const std::int64_t length = std::ssize(m_batch) - std::int64_t{BatchHeader::kLengthEnd};
        return repaired("batchLength", "batchLength", int32At(kBatchLengthAt, length),
                        fmt::format("batchLength is {}, but {} bytes follow it", m_header.batchLength, length),
                        fmt::format("it counts only the {} bytes of the batch after it", length));
    }

    RepairedBatches repairChecksum(std::string_view kind, std::string_view summary, std::string_view rule) const {
        const std::uint32_t right = crc32c(m_batch.subspan(BatchHeader::kAttributesAt));
        return repaired(kind, "crc", int32At(BatchHeader::kCrcAt, right), summary, rule);
    }

    // Its length and checksum are right.
    std::optional<RepairedBatches> repairContent() {
        if (m_header.magic != 2) {
            return repaired("magic", "magic", {BatchHeader::kMagicAt, 1, {2}},
                            fmt::format("magic is {}, not 2", m_header.magic), "a batch with this layout has magic 2");
        }
        auto found = repairCounts();
        found = found ? std::move(found) : repairCodec();
        if (!found && m_header.compression() == CompressionType::None) {
            found = repairRecords(m_batch, m_offset, [this](ByteBuffer& batch) { return isValid(batch); });
        }
        return found ? std::move(found) : repairWidth(true);
    }

    std::optional<RepairedBatches> repairCounts() {
        const std::int64_t count = m_header.recordsCount;
        const std::int64_t delta = m_header.lastOffsetDelta;
        if (const ByteSplice splice = int32At(kLastOffsetDeltaAt, count - 1); helps(splice)) {
            return repaired("recordCount", "lastOffsetDelta", splice,
                            fmt::format("lastOffsetDelta is {}, not {}", delta, count - 1),
                            "it is the number of records minus one");
        }
        if (const ByteSplice splice = int32At(kRecordsCountAt, delta + 1); delta >= 0 && helps(splice)) {
            return repaired("recordCount", "recordsCount", splice,
                            fmt::format("the record count is {}, not {}", count, delta + 1),
                            "it is the number of records");
        }
        return std::nullopt;
    }

    std::optional<RepairedBatches> repairCodec() {
        const std::uint8_t attributes = m_batch[kCodecAt];
        const auto stated = m_header.compression();
        for (const CompressionType codec : {CompressionType::None, CompressionType::Gzip, CompressionType::Snappy,
                                            CompressionType::Lz4, CompressionType::Zstd}) {
            const auto right = static_cast<std::uint8_t>((attributes & ~kCompressionMask) | static_cast<int>(codec));
            if (const ByteSplice splice{kCodecAt, 1, {right}}; codec != stated && helps(splice)) {
                const std::string summary =
                    fmt::format("attributes has the codec {}, but the records have {}",
                                stated ? compressionName(*stated) : "unknown", compressionName(codec));
                return repaired("codec", "attributes", splice, summary, summary);
            }
        }
        // RFC 1950, 2.2: deflate with a window of 32 KiB, and two bytes that are a multiple of 31.
        constexpr std::uint8_t kZlibMethod = 0x78;
        constexpr int kZlibCheck = 31;
        const ByteView data = m_batch.subspan(BatchHeader::kSize);
        if (stated != CompressionType::Gzip || data.size() < 2 || data[0] != kZlibMethod ||
            readInteger(FieldType::Int16, data.data()) % kZlibCheck != 0) {
            return std::nullopt;
        }
        return RepairedBatches{{.kind = "codec",
                                .span = {BufferId::Main, m_offset + BatchHeader::kSize, 2},
                                .path = "records",
                                .message = "the data starts with a zlib header, but gzip starts with 1f 8b",
                                .summary = "the records are in zlib format, not gzip"},
                               {}};
    }

    // Among the fields that the checksum covers, or among those before it. Neighbours with the same bytes cannot be
    // distinguished, so the hint names each that fits.
    std::optional<RepairedBatches> repairWidth(bool isCovered) {
        std::optional<std::pair<std::string_view, ByteSplice>> first;
        std::vector<std::string> causes;
        for (const std::uint32_t written : {0U, 1U, 2U, 4U, 8U}) {
            for (const BatchHeaderField& field : kBatchHeaderFields) {
                if ((field.at > BatchHeader::kCrcAt) != isCovered || !fitsWithWidth(field, written)) {
                    continue;
                }
                first = first.value_or(std::pair(field.name, resizedField(m_batch, field, written)));
                causes.push_back(written == 0 ? fmt::format("{} is missing", field.name)
                                              : fmt::format("{} is an int{}, not an int{}", field.name,
                                                            CHAR_BIT * written, CHAR_BIT * field.size));
            }
        }
        if (!first) {
            return std::nullopt;
        }
        const std::string summary = fmt::format("{}", fmt::join(causes, ", or "));
        return repaired(first->second.length == 0 ? "fieldOmitted" : "wrongWidth", first->first, first->second, summary,
                        summary);
    }

    bool fitsWithWidth(const BatchHeaderField& field, std::uint32_t written) {
        if (written == field.size || m_batch.size() + field.size < BatchHeader::kSize + written) {
            return false;
        }
        const ByteSplice splice = resizedField(m_batch, field, written);
        const ByteView head = m_batch.first(std::min(m_batch.size(), 2 * BatchHeader::kSize));
        if (!isUsualHeader(BatchHeader::read(splicedBatch(head, splice)))) {
            return false;
        }
        ByteBuffer bytes = splicedBatch(m_batch, splice);
        return (field.at > BatchHeader::kCrcAt || hasRightChecksum(bytes)) && isValid(bytes);
    }

    ByteView m_rest;
    ByteView m_batch;  // as far as it is thought to go
    BatchHeader m_header;
    std::size_t m_offset;
    BatchChecker& m_checker;
};

}  // namespace

std::optional<RepairedBatches> repairBatches(ByteView set, std::size_t offset, std::optional<int> produceVersion) {
    BatchChecker checker(produceVersion, kMaxCheckedBatchBytes);
    std::optional<EncodingRepair> first;
    ByteWriter out;
    std::size_t copied = 0;
    std::size_t at = 0;
    BatchEntry entry;
    for (int index = 0; set.size() - at >= BatchHeader::kSize && BatchIterator(set, at).next(entry); ++index) {
        if (!checker.firstFault(entry.bytes)) {
            at += entry.bytes.size();
            continue;
        }
        BatchRepair repair(set.subspan(at), offset + at, checker);
        auto batch = repair.find();
        if (!batch || (batch->bytes.empty() && first)) {
            break;
        }
        batch->first.path.insert(0, fmt::format("batches[{}].", index));
        batch->first.message.insert(0, batch->first.path + ": ");
        if (batch->bytes.empty()) {
            return batch;
        }
        first = first.value_or(batch->first);
        out.putBytes(set.subspan(copied, at - copied));
        out.putBytes(batch->bytes);
        at += repair.size();
        copied = at;
    }
    if (!first) {
        return std::nullopt;
    }
    out.putBytes(set.subspan(copied));
    return RepairedBatches{*first, out.finish()};
}

}  // namespace brokerscope
