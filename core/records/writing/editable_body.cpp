#include "core/records/writing/editable_body.h"

#include "core/base/strings/base64.h"
#include "core/base/strings/text_scan.h"
#include "core/records/batch_crc.h"
#include "core/records/record_reader.h"
#include "core/records/writing/record_json.h"
#include "core/value/json_object.h"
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
    explicit RecordListWriter(const LiteralTextCheck& isLiteral) : m_isLiteral(isLiteral) {}

    std::optional<std::string> write(ByteView records) {
        BatchEntry first;
        if (!BatchIterator(records).next(first) ||
            (first.kind != EntryKind::Batch && first.kind != EntryKind::Message)) {
            return std::nullopt;
        }
        if (!writeRecords(records)) {
            return std::nullopt;
        }
        std::string withFields;
        if (JsonObject object(withFields); addBatchFields(object, first)) {
            object.addJson("batch", m_out);
        } else {
            return std::move(m_out);
        }
        return withFields;
    }

private:
    // False: all have their defaults.
    static bool addBatchFields(JsonObject& object, const BatchEntry& entry) {
        const auto writeUnless = [&object](std::string_view name, std::int64_t value, std::int64_t usual) {
            if (value != usual) {
                object.add(name, value);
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
                object.add("transactional", true);
            }
        }
        if (const auto codec = compressionOf(attributes); codec && *codec != CompressionType::None) {
            object.add("compression", compressionName(*codec));
        }
        if (const auto crc = checkCrc(entry)) {
            writeUnless("crc", crc->stored, crc->computed);
        }
        return !object.isEmpty();
    }

    // False: they are too many.
    bool writeRecords(ByteView records) {
        std::size_t count = 0;
        std::uint64_t size = 0;
        RecordReader reader;
        BatchIterator entries(records);
        JsonArray list(m_out);
        for (BatchEntry entry; entries.next(entry);) {
            for (reader.open(entry); reader.next();) {
                size += reader.record().size;
                if (++count > kMaxListedRecords || size > kMaxListedBytes) {
                    return false;
                }
                list.next();
                writeRecord(reader.record());
            }
        }
        return true;
    }

    void writeRecord(const RecordView& record) {
        JsonObject object(m_out);
        if (record.magic > 0 && record.timestamp != kUnsetRecordTime) {
            object.add("timestamp", record.timestamp);
        }
        if (!record.key.isNull) {
            addBytes(object, "key", record.key);
        }
        addBytes(object, "value", record.value);
        if (record.headersCount > 0) {
            object.addKey("headers");
            JsonArray list(m_out);
            RecordHeaders headers(record);
            for (RecordHeaderView header; headers.next(header);) {
                list.next();
                JsonObject entry(m_out);
                entry.add("key", header.key);
                addBytes(entry, "value", header.value);
            }
        }
    }

    void addBytes(JsonObject& object, std::string_view name, const NullableBytes& content) {
        if (content.isNull) {
            object.addNull(name);
        } else if (isPlainText(content.bytes) && (!m_isLiteral || m_isLiteral(asText(content.bytes)))) {
            object.add(name, asText(content.bytes));
        } else {
            object.addKey(name);
            JsonObject(m_out).add("base64", toBase64(content.bytes));
        }
    }

    std::string m_out;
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

std::optional<std::string> recordListJson(ByteView records, const LiteralTextCheck& isLiteral) {
    auto text = RecordListWriter(isLiteral).write(records);
    if (!text) {
        return std::nullopt;
    }
    const auto again =
        parseJson(*text, {}).and_then([](const JsonValue& json) { return editableRecordsFromJson(json, {}); });
    return again && std::ranges::equal(*again, records) ? text : std::nullopt;
}

DraftJson editableBodyToJson(const ValueDraft& body, int indent, const LiteralTextCheck& isLiteral) {
    return draftToJson(body, indent, [&](ByteView records) { return recordListJson(records, isLiteral); });
}

}  // namespace brokerscope
