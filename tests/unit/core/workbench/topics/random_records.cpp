#include "tests/unit/core/workbench/topics/random_records.h"

namespace brokerscope::testing {
namespace {

constexpr char kAvroSchemaId = 1;
constexpr char kProtobufSchemaId = 2;
constexpr char kJsonSchemaId = 3;
constexpr char kAvroStringSchemaId = 4;
constexpr char kUnknownSchemaId = 9;

std::string confluentPrefixOf(char id) {
    return std::string(4, '\0') + id;
}

// The text is shorter than 64 bytes.
std::string avroStringOf(const std::string& text) {
    return static_cast<char>(2 * text.size()) + text;
}

}  // namespace

Result<SchemaText> RandomRecords::schemaOf(const SchemaKey& key, const CancelToken& /*cancel*/) {
    switch (key.number) {
        case kAvroSchemaId:
            return SchemaText{PayloadFormat::Avro,
                              R"({"type":"record","name":"R","fields":[{"name":"a","type":"string"},
                {"name":"b","type":{"type":"enum","name":"E","symbols":["PAID","FAILED"]}}]})"};
        case kProtobufSchemaId:
            return SchemaText{PayloadFormat::Protobuf,
                              R"(syntax = "proto3"; message R { string a = 1; int32 b = 2; })"};
        case kJsonSchemaId:
            return SchemaText{PayloadFormat::Json, "{}"};
        case kAvroStringSchemaId:
            return SchemaText{PayloadFormat::Avro, R"("string")"};
        default:
            return failure(MessageId::SchemaNotFound, {key.toString(), "the test"});
    }
}

std::string RandomRecords::word() {
    return pick({"FAILED", "failed", "card declined", "4711", "4711.0", "0x1f", "null", "true", "Zürich", "a\u2028z",
                 "x\x7fy", "caf\xe9s", "2026-11-30T10:41:07Z", "", "a,b:c", "花…", "a*b"});
}

std::string RandomRecords::json(int depth) {
    const std::string blank = pick({"", "", " ", "\n\t"});
    switch (depth == 0 ? 0 : below(depth < 3 ? 7 : 4) + (depth < 3 ? 0 : 3)) {
        case 0:
        case 1:
            return "{" + blank + pick({R"("a")", R"("a")", R"("\u0061")"}) + blank + ":" + json(depth + 1) + "," +
                   blank + R"("b":)" + json(depth + 1) + blank + "}";
        case 2:
            return "[" + json(depth + 1) + blank + "," + blank + json(depth + 1) + "]";
        case 3:
            return pick({"4711", "4.711e3", "4711.00", "-0", "null", "true", "false", "1796035267000"});
        case 4:
            return pick({R"("\u0046AILED")", R"("card\u0020declined")", R"("a\nb")", R"("a\/b")", R"("Z\u00fcrich")"});
        default:
            return '"' + word() + '"';
    }
}

std::string RandomRecords::content() {
    const std::string text = word();
    switch (below(14)) {
        case 0:
            return text;
        case 1:
            return pick({"\"", "", "0x", "null\t"}) + text + pick({"\n", "\t", "\r", " "}) + word();
        case 2:
            return std::string(pick({90U, 186U}) + below(8), 'y') + text + word();
        case 3:
            return std::string(asText(FieldBytes().int64(static_cast<std::int64_t>(m_random())).take()));
        case 4:
            return confluentPrefixOf(kAvroSchemaId) + avroStringOf(text) + pick({'\0', '\2'});
        case 5:
            return confluentPrefixOf(kProtobufSchemaId) + '\0' + '\x0a' + static_cast<char>(text.size()) + text +
                   "\x10\xe7\x24";
        case 6:
            return confluentPrefixOf(pick({kJsonSchemaId, kUnknownSchemaId})) + json(0);
        case 7:
            return confluentPrefixOf(kAvroStringSchemaId) + avroStringOf(text);
        default:
            return json(0);
    }
}

WrittenRecord RandomRecords::ordinaryRecord() {
    WrittenRecord record = plainRecord(content(), content());
    switch (below(16)) {
        case 0:
            record.value.reset();
            break;
        case 1:
            record.value = textBytes(avroStringOf(word()) + '\2');
            record.headers.emplace_back("__value_schema_id", textBytes(confluentPrefixOf(kAvroSchemaId)));
            break;
        case 2:
            return plainRecord("session-key", R"({"key":"c2VjcmV0","algorithm":"HmacSHA256"})");
        case 3:  // a heartbeat of MirrorMaker
            return {FieldBytes().classicString("east").classicString("west").take(),
                    FieldBytes().int16(0).int64(1'796'035'267'000).take()};
        case 4:
            record.headers.emplace_back("attempt", FieldBytes().int32(4711).take());
            break;
        default:
            record.headers.emplace_back("source", textBytes(word()));
            break;
    }
    return record;
}

WrittenRecord RandomRecords::offsetsRecord() {
    const std::string group = pick({"billing", "billing", "a-group-with-a-name-of-more-than-forty-letters", "Zürich"});
    const auto offset = static_cast<std::int64_t>(below(50));
    WrittenRecord record = commitRecord(group, pick({"orders", "clicks"}), pick({0, 1}), offset);
    switch (below(8)) {
        case 0:
            record.value.reset();
            break;
        case 1:
            return {memberKey(5, group, "c-3"), std::nullopt};
        case 2:
            return {groupKey(3, group), FieldBytes().int16(0).int32(offset).noTags().take()};
        case 3:
        case 4: {
            const std::string metadata = below(2) == 0 ? word() : std::string(39 + below(3), 'm');
            FieldBytes value;
            value.int16(4).int64(offset).int32(-1).string(metadata).int64(1'796'035'267'000 + offset);
            record.value = value.tag(0, ByteBuffer(16, static_cast<std::uint8_t>(below(3)))).take();
            break;
        }
        default:
            break;
    }
    return record;
}

void RandomRecords::damage(ByteBuffer& bytes) {
    if (bytes.empty() || below(12) != 0) {
        return;
    }
    if (below(2) == 0) {
        bytes.resize(below(bytes.size()));
    } else {
        bytes[below(bytes.size())] = static_cast<std::uint8_t>(m_random());
    }
}

std::vector<ByteBuffer> RandomRecords::batches(bool areOffsets) {
    constexpr std::int64_t kBatches = 6;
    constexpr std::int64_t kRecordsOfBatch = 6;
    constexpr std::int64_t kProducer = 5;
    std::vector<ByteBuffer> all;
    for (std::int64_t number = 0; number < kBatches; ++number) {
        std::vector<WrittenRecord> records;
        while (std::ssize(records) < kRecordsOfBatch) {
            WrittenRecord& record = records.emplace_back(areOffsets ? offsetsRecord() : ordinaryRecord());
            damage(record.value ? *record.value : record.key);
        }
        const WrittenBatch batch = number == 1 ? transactionalBatch(kProducer, records) : WrittenBatch{records};
        // The first one has a wrong checksum.
        all.push_back(number == 0 ? batch.at(0) : sealed(batch, number * kRecordsOfBatch));
    }
    all.push_back(sealed(markerBatch(kProducer, true), kBatches * kRecordsOfBatch));
    return all;
}

}  // namespace brokerscope::testing
