#pragma once

#include "core/base/limits.h"
#include "core/payloads/payload_settings.h"
#include "core/records/record_view.h"

namespace brokerscope {

// How a key or value names its schema. Ids are big-endian.
//
//   Confluent, Apicurio 3   00 id(4)  |  01 guid(16);  as a prefix, or in the header __{key,value}_schema_id
//   Apicurio 2              00 globalId(8);  or the header apicurio.{key,value}.{globalId,contentId}, beside
//                           apicurio.{key,value}.encoding and apicurio.protobuf.type[.key]
//   AWS Glue                03 ( 00 | 05: zlib ) version(16)
//   Avro single object      c3 01 fingerprint(8, little-endian)
struct PayloadFraming {
    enum class Kind : std::uint8_t { None, Confluent, ConfluentHeader, Apicurio, ApicurioHeader, Glue, SingleObject };

    Kind kind = Kind::None;
    SchemaKey key = {};
    std::size_t size = 0;  // of the prefix
    // Other data seldom looks like it, so it is worth showing even without the schema.
    bool isPlausible = true;
    bool isCompressed = false;
    ByteView inHeader = {};   // Confluent's message indexes, or Apicurio's message name; borrowed
    bool isAvroJson = false;  // Apicurio can write Avro in its JSON encoding

    bool isHeader() const { return kind == Kind::ConfluentHeader || kind == Kind::ApicurioHeader; }
    std::string_view name() const;  // "confluent-header"
};

// A header wins. A prefix is only what the first bytes would mean.
PayloadFraming framingOf(const RecordView& record, RecordSide side);

// Whether the first byte is that of any prefix above.
inline bool startsLikeFraming(ByteView bytes) {
    constexpr std::uint8_t kGlueMagic = 3;
    constexpr std::uint8_t kSingleObjectMagic = 0xc3;
    return !bytes.empty() && (bytes[0] <= kGlueMagic || bytes[0] == kSingleObjectMagic);
}

// False if framingOf() finds nothing; true says nothing. For the bulk path.
bool mayHaveFraming(const RecordView& record, RecordSide side);

// The body of a compressed Glue value. Errors: Other.
Result<ByteBuffer> inflatePayload(ByteView compressed, const Limits& limits);

// MirrorMaker's definition for the record, if its topic's name suggests one or it looks like a heartbeat; else empty.
std::string mirrorMakerDefinition(std::string_view topic, const RecordView& record, RecordSide side);

// Whether `text` has the settings of a Kafka Connect connector or task, as its config topic stores them.
bool hasConnectSettings(std::string_view text);
// Whether the value is a secret of that topic: the key with which workers sign their requests, or such settings, which
// hold passwords.
inline bool isConnectSecret(const RecordView& record) {
    const std::string_view key = asText(record.key.bytes);
    const std::string_view value = asText(record.value.bytes);
    if (key == "session-key") {
        return value.contains("\"algorithm\"");
    }
    return (key.starts_with("connector-") || key.starts_with("task-")) && hasConnectSettings(value);
}
RecordView withMaskedValue(RecordView record);
// Whether uncompressed records may include such a one.
bool mayHoldConnectSecret(ByteView records);

}  // namespace brokerscope
