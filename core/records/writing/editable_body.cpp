#include "core/records/writing/editable_body.h"

#include "core/base/strings/base64.h"
#include "core/base/strings/text_scan.h"
#include "core/records/batch_crc.h"
#include "core/records/record_reader.h"
#include "core/records/writing/record_json.h"
#include "core/value/json_builder.h"
#include "core/value/json_reader_document.h"

#include <algorithm>

namespace brokerscope {
namespace {

// Well within what a form reads into rows, and what the JSON reader takes by default.
constexpr std::size_t kMaxListedRecords = 10'000;
constexpr std::size_t kMaxListedBytes = std::size_t{4} * 1024 * 1024;
constexpr std::size_t kMaxEditableJsonBytes = 4 * kMaxListedBytes;
constexpr std::ptrdiff_t kMaxEditableJsonObjects = 50'000;
constexpr int kRecordBatchMagic = 2;

class RecordListWriter {
public:
    RecordListWriter(int indent, const LiteralTextCheck& isLiteral) : m_out(indent), m_isLiteral(isLiteral) {}

    std::optional<std::string> write(ByteView records) {
        BatchEntry first;
        if (!BatchIterator(records).next(first) ||
            (first.kind != EntryKind::Batch && first.kind != EntryKind::Message)) {
            return std::nullopt;
        }
        const JsonBuilder::Mark start = m_out.mark();
        m_out.begin('{');
        const bool hasFields = writeBatchFields(first);
        if (hasFields) {
            m_out.key("batch");
        } else {
            m_out.rewind(start);
        }
        if (!writeRecords(records)) {
            return std::nullopt;
        }
        if (hasFields) {
            m_out.end('}');
        }
        return m_out.take();
    }

private:
    // False: all have their defaults.
    bool writeBatchFields(const BatchEntry& entry) {
        const std::size_t before = m_out.mark().size;
        const auto writeUnless = [this](std::string_view name, std::int64_t value, std::int64_t usual) {
            if (value != usual) {
                m_out.key(name);
                m_out.integer(FieldType::Int64, value);
            }
        };
        writeUnless("magic", entry.magic, kRecordBatchMagic);
        int attributes = entry.bytes.size() > BatchHeader::kMagicAt + 1 ? entry.bytes[BatchHeader::kMagicAt + 1] : 0;
        if (entry.kind == EntryKind::Batch) {
            const BatchHeader header = BatchHeader::read(entry.bytes);
            attributes = header.attributes;
            writeUnless("producerId", header.producerId, -1);
            writeUnless("producerEpoch", header.producerEpoch, -1);
            writeUnless("baseSequence", header.baseSequence, -1);
            if (header.isTransactional()) {
                m_out.key("transactional");
                m_out.integer(FieldType::Bool, 1);
            }
        }
        if (const auto codec = compressionOf(attributes); codec && *codec != CompressionType::None) {
            m_out.key("compression");
            m_out.text(compressionName(*codec));
        }
        if (const auto crc = checkCrc(entry)) {
            writeUnless("crc", crc->stored, crc->computed);
        }
        return m_out.mark().size != before;
    }

    // False: they are too many.
    bool writeRecords(ByteView records) {
        std::size_t count = 0;
        std::uint64_t size = 0;
        RecordReader reader;
        BatchIterator entries(records);
        m_out.begin('[');
        for (BatchEntry entry; entries.next(entry);) {
            for (reader.open(entry); reader.next();) {
                size += reader.record().size;
                if (++count > kMaxListedRecords || size > kMaxListedBytes) {
                    return false;
                }
                m_out.separate();
                writeRecord(reader.record());
            }
        }
        m_out.end(']');
        return true;
    }

    void writeRecord(const RecordView& record) {
        m_out.begin('{');
        if (record.magic > 0 && record.timestamp != kUnsetRecordTime) {
            m_out.key("timestamp");
            m_out.integer(FieldType::Int64, record.timestamp);
        }
        if (!record.key.isNull) {
            writeBytes("key", record.key);
        }
        writeBytes("value", record.value);
        if (record.headersCount > 0) {
            m_out.key("headers");
            m_out.begin('[');
            RecordHeaders headers(record);
            for (RecordHeaderView header; headers.next(header);) {
                m_out.separate();
                m_out.begin('{');
                m_out.key("key");
                m_out.text(header.key);
                writeBytes("value", header.value);
                m_out.end('}');
            }
            m_out.end(']');
        }
        m_out.end('}');
    }

    void writeBytes(std::string_view name, const NullableBytes& content) {
        m_out.key(name);
        if (content.isNull) {
            m_out.null();
        } else if (isPlainText(content.bytes) && (!m_isLiteral || m_isLiteral(asText(content.bytes)))) {
            m_out.text(asText(content.bytes));
        } else {
            m_out.begin('{');
            m_out.key("base64");
            m_out.text(toBase64(content.bytes));
            m_out.end('}');
        }
    }

    JsonBuilder m_out;
    const LiteralTextCheck& m_isLiteral;
};

}  // namespace

Result<DraftWithRemarks> editableBodyFromJson(std::shared_ptr<const MessageSpec> spec, std::string_view json,
                                              const Limits& limits) {
    if (json.size() > kMaxEditableJsonBytes || std::ranges::count(json, '{') > kMaxEditableJsonObjects) {
        return bodyFromJson(std::move(spec), json, limits);
    }
    return draftFromJson(std::move(spec), json, limits, editableRecordsFromJson);
}

std::optional<std::string> recordListJson(ByteView records, int indent, const LiteralTextCheck& isLiteral) {
    auto text = RecordListWriter(indent, isLiteral).write(records);
    if (!text) {
        return std::nullopt;
    }
    const auto again =
        parseJson(*text, {}).and_then([](const JsonValue& json) { return editableRecordsFromJson(json, {}); });
    return again && std::ranges::equal(*again, records) ? text : std::nullopt;
}

DraftJson editableBodyToJson(const ValueDraft& body, int indent, const LiteralTextCheck& isLiteral) {
    return draftToJsonWithRecords(body, indent,
                                  [&](ByteView records) { return recordListJson(records, indent, isLiteral); });
}

}  // namespace brokerscope
