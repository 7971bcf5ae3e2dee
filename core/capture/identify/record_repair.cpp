#include "core/capture/identify/record_repair.h"

#include "core/capture/identify/repair_text.h"
#include "core/codec/byte_reader.h"
#include "core/codec/byte_writer.h"
#include "core/records/batch_header.h"

#include <algorithm>
#include <array>
#include <bit>
#include <fmt/format.h>

namespace brokerscope {
namespace {

// The parts of a record, as bits.
constexpr unsigned kLengthPart = 1;
constexpr unsigned kAttributesPart = 2;
constexpr unsigned kTimestampPart = 4;
constexpr unsigned kOffsetPart = 8;
constexpr unsigned kKeyPart = 16;
constexpr unsigned kValuePart = 32;
constexpr unsigned kHeadersPart = 64;
constexpr unsigned kHeaderKeyPart = 128;
constexpr unsigned kHeaderValuePart = 256;
constexpr unsigned kBytesParts = kKeyPart | kValuePart | kHeaderKeyPart | kHeaderValuePart;
constexpr unsigned kVarintParts = kLengthPart | kTimestampPart | kOffsetPart | kHeadersPart | kBytesParts;

struct RecordParts {
    unsigned bits;
    std::string_view name;
};

// Single parts come first: they explain the bytes with the fewest mistakes.
constexpr auto kRecordParts = std::to_array<RecordParts>({
    {kLengthPart, "the record length"},
    {kAttributesPart, "the attributes byte"},
    {kTimestampPart, "timestampDelta"},
    {kOffsetPart, "offsetDelta"},
    {kKeyPart, "the key length"},
    {kValuePart, "the value length"},
    {kHeadersPart, "the header count"},
    {kHeaderKeyPart, "the header key length"},
    {kHeaderValuePart, "the header value length"},
    {kKeyPart | kValuePart, "the length of key and value"},
    {kBytesParts, "the length of every key and value"},
    {kBytesParts | kLengthPart, "every length"},
    {kBytesParts | kHeadersPart, "every length and count within the record"},
    {kVarintParts & ~kLengthPart, "every varint after the record length"},
    {kVarintParts, "every varint"},
});

enum class PartForm : std::uint8_t { Plain, PlainUnlessNull, PlusOne, OneByte, Int16, Int32, Int64, Omitted, Ignored };

struct RecordMistake {
    PartForm form;
    unsigned parts;  // that may have it
    std::string_view kind;
    std::string_view summary;
    std::string_view rule;
};

constexpr std::string_view kZigzagRule = "A record stores n as 2n, and -1 as 1";
constexpr std::string_view kVarintRule = "A record has zigzag varints";
constexpr auto kRecordMistakes = std::to_array<RecordMistake>({
    {PartForm::Plain, kVarintParts, "missingZigzag", "is written without zigzag", kZigzagRule},
    {PartForm::PlainUnlessNull, kBytesParts, "missingZigzag", "is written without zigzag", kZigzagRule},
    {PartForm::PlusOne, kBytesParts | kHeadersPart, "compactLength", "is compact, not a zigzag varint", kZigzagRule},
    {PartForm::OneByte, kTimestampPart, "varintAsByte", "is written as one byte", "A varlong takes two from 64 on"},
    {PartForm::Int32, kVarintParts, "wrongWidth", "is an int32", kVarintRule},
    {PartForm::Int16, kVarintParts, "wrongWidth", "is an int16", kVarintRule},
    {PartForm::Int64, kTimestampPart | kOffsetPart, "wrongWidth", "is an int64", kVarintRule},
    {PartForm::Omitted, kLengthPart | kAttributesPart | kTimestampPart | kOffsetPart | kKeyPart | kHeadersPart,
     "fieldOmitted", "is missing", "Every record has it"},
    {PartForm::Ignored, kLengthPart, "recordLength", "is wrong", "It counts the bytes of the record after it"},
    {PartForm::Ignored, kOffsetPart, "offsetDelta", "is wrong", "It numbers the records of a batch from 0"},
});

ByteBuffer zigzagBytes(std::int64_t value) {
    ByteWriter out(sizeof value);
    out.putZigzag(value);
    return out.finish();
}

// Copies records, reading some of their parts in another form.
class RecordRecoder {
public:
    RecordRecoder(ByteView batch, unsigned parts, PartForm form) : m_batch(batch), m_parts(parts), m_form(form) {}

    // Nothing: they do not fit that way, or they are the same.
    std::optional<ByteBuffer> recode() {
        ByteWriter out;
        out.putBytes(m_batch.first(BatchHeader::kSize));
        for (std::int32_t index = 0; index < BatchHeader::read(m_batch).recordsCount && m_fits; ++index) {
            copyRecord(index, out);
        }
        return m_fits && m_at == m_batch.size() && m_first ? std::optional(out.finish()) : std::nullopt;
    }

    ByteSplice firstSplice() const { return m_first.value_or(ByteSplice()); }

private:
    void copyRecord(std::int32_t index, ByteWriter& out) {
        const std::size_t from = m_at;
        const std::optional<std::int64_t> length = readPart(kLengthPart);
        const std::size_t start = m_at;
        m_record.rewind(0);
        if (m_parts == kAttributesPart) {
            m_record.putByte(0);
            noteChange({m_at, 0, {0}});
        } else {
            // Without a length, only the unused attributes show where a record starts.
            m_fits = m_fits && (length || (m_at < m_batch.size() && m_batch[m_at] == 0));
            copyBytes(1);
        }
        copyVarint(kTimestampPart, INT64_MIN, 0);
        copyVarint(kOffsetPart, 0, index);
        copyBytes(copyVarint(kKeyPart, -1, -1));
        copyBytes(copyVarint(kValuePart, -1, -1));
        for (std::int64_t headers = copyVarint(kHeadersPart, 0, 0); headers > 0 && m_fits; --headers) {
            copyBytes(copyVarint(kHeaderKeyPart, 0, 0));
            copyBytes(copyVarint(kHeaderValuePart, -1, -1));
        }
        m_fits = m_fits && (!length || m_at - start == static_cast<std::uint64_t>(*length));
        if ((m_parts & kLengthPart) != 0) {
            noteChange({from, start - from, zigzagBytes(m_record.position())});
        }
        out.putZigzag(m_record.position());
        out.putBytes(m_record.written());
    }

    // Nothing: the bytes do not determine its value.
    std::optional<std::int64_t> readPart(unsigned part) {
        const ByteView rest = m_batch.subspan(m_at);
        const bool isOtherForm = (m_parts & part) != 0;
        if (isOtherForm && m_form == PartForm::Omitted) {
            return std::nullopt;
        }
        const SignedVarint read = isOtherForm ? readOtherForm(rest) : readVarlong(rest);
        m_fits = m_fits && read.size > 0;
        m_at += read.size;
        return isOtherForm && m_form == PartForm::Ignored ? std::nullopt : std::optional(read.value);
    }

    SignedVarint readOtherForm(ByteView rest) const {
        SignedVarint read = readVarlong(rest);
        const auto asFixed = [&](FieldType type) {
            const bool fits = rest.size() >= fixedSize(type);
            read.value = fits ? readInteger(type, rest.data()) : 0;
            read.size = static_cast<decltype(read.size)>(fits ? fixedSize(type) : 0);
            return read;
        };
        const std::uint64_t doubled = static_cast<std::uint64_t>(read.value) * 2;
        const std::uint64_t plain = read.value < 0 ? ~doubled : doubled;
        switch (m_form) {
            case PartForm::Plain:
                read.value = plain == UINT32_MAX ? -1 : static_cast<std::int64_t>(plain);
                return read;
            case PartForm::PlainUnlessNull:
                read.value = read.value == -1 ? -1 : static_cast<std::int64_t>(plain);
                return read;
            case PartForm::PlusOne:
                read.value = static_cast<std::int64_t>(plain - 1);
                return read;
            case PartForm::OneByte: {
                const auto byte = static_cast<std::uint8_t>(asFixed(FieldType::Int8).value);
                read.value = (byte >> 1U) ^ -(byte & 1);
                return read;
            }
            case PartForm::Int16:
                return asFixed(FieldType::Int16);
            case PartForm::Int32:
                return asFixed(FieldType::Int32);
            case PartForm::Int64:
                return asFixed(FieldType::Int64);
            default:
                return read;
        }
    }

    std::int64_t copyVarint(unsigned part, std::int64_t min, std::int64_t usual) {
        const std::size_t from = m_at;
        const std::int64_t value = readPart(part).value_or(usual);
        m_fits = m_fits && value >= min;
        if ((m_parts & part) != 0 && !m_first) {
            noteChange({from, m_at - from, zigzagBytes(value)});
        }
        m_record.putZigzag(value);
        return value;
    }

    void copyBytes(std::int64_t count) {
        m_fits = m_fits && count <= std::ssize(m_batch.subspan(m_at));
        if (m_fits && count > 0) {
            m_record.putBytes(m_batch.subspan(m_at, static_cast<std::size_t>(count)));
            m_at += static_cast<std::size_t>(count);
        }
    }

    // A record's length is known after its other parts, but comes before them.
    void noteChange(ByteSplice splice) {
        const bool isFirst = !m_first || splice.offset < m_first->offset;
        if (isFirst && !std::ranges::equal(m_batch.subspan(splice.offset, splice.length), splice.bytes)) {
            m_first = std::move(splice);
        }
    }

    ByteView m_batch;
    unsigned m_parts;
    PartForm m_form;
    std::size_t m_at = BatchHeader::kSize;
    ByteWriter m_record;
    std::optional<ByteSplice> m_first;
    bool m_fits = true;
};

// Neighbouring zeros cannot be distinguished, so the hint names every single part that fits.
std::optional<RepairedBatches> repairWith(const RecordMistake& mistake, ByteView batch, std::size_t offset,
                                          const std::function<bool(ByteBuffer&)>& isValid) {
    std::optional<RepairedBatches> found;
    std::string names;
    ByteSplice first;
    for (const RecordParts& parts : kRecordParts) {
        const bool isSingle = std::has_single_bit(parts.bits);
        if ((parts.bits & ~mistake.parts) != 0 || (found && !isSingle)) {
            continue;
        }
        RecordRecoder recoder(batch, parts.bits, mistake.form);
        auto bytes = recoder.recode();
        if (!bytes || !isValid(*bytes)) {
            continue;
        }
        names += fmt::format("{}{}", found ? " or " : "", parts.name);
        if (!found) {
            first = recoder.firstSplice();
            found = RepairedBatches{{}, std::move(*bytes)};
        }
    }
    if (found) {
        const std::string summary = fmt::format("{} {}", names, mistake.summary);
        found->first = {.kind = mistake.kind,
                        .span = {BufferId::Main, offset + first.offset, first.length},
                        .path = "records",
                        .message =
                            fmt::format("{}. {}. {}", summary, mistake.rule, correctionText(batch, first, offset)),
                        .summary = summary};
    }
    return found;
}

}  // namespace

std::optional<RepairedBatches> repairRecords(ByteView batch, std::size_t offset,
                                             const std::function<bool(ByteBuffer&)>& isValid) {
    for (const RecordMistake& mistake : kRecordMistakes) {
        if (auto repaired = repairWith(mistake, batch, offset, isValid)) {
            return repaired;
        }
    }
    return std::nullopt;
}

}  // namespace brokerscope
