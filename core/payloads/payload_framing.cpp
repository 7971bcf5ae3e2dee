#include "core/payloads/payload_framing.h"

#include "core/base/strings/uuid.h"
#include "core/records/compression/decompressed_bytes.h"
#include "core/value/value_tree.h"

#include <zlib.h>

namespace brokerscope {

namespace {

using FramingKind = PayloadFraming::Kind;

// Registries count from 1; Confluent Cloud from 100,001.
constexpr std::int64_t kMaxPlausibleId = 1 << 24;

PayloadFraming confluentPrefix(ByteView bytes) {
    if (bytes.size() >= 17 && bytes[0] == 1) {
        return {FramingKind::Confluent,
                {SchemaKey::Kind::Guid, 0, Uuid::fromBytes(bytes.subspan(1)).toHyphenated()},
                17,
                false};
    }
    const std::int64_t id = bytes.size() >= 5 && bytes[0] == 0 ? readInteger(FieldType::Int32, &bytes[1]) : 0;
    return id > 0 ? PayloadFraming{FramingKind::Confluent,
                                   {SchemaKey::Kind::Id, id},
                                   5,
                                   id < kMaxPlausibleId && bytes.size() != sizeof(std::int64_t)}
                  : PayloadFraming();
}

PayloadFraming prefixFraming(ByteView bytes) {
    if (bytes.size() >= 18 && bytes[0] == 3 && (bytes[1] == 0 || bytes[1] == 5)) {
        return {FramingKind::Glue,
                {SchemaKey::Kind::GlueVersion, 0, Uuid::fromBytes(bytes.subspan(2)).toHyphenated()},
                18,
                true,
                bytes[1] == 5};
    }
    if (bytes.size() >= 10 && bytes[0] == 0xc3 && bytes[1] == 1) {
        const ByteBuffer reversed(bytes.rend() - 10, bytes.rend() - 2);
        return {FramingKind::SingleObject,
                {SchemaKey::Kind::Fingerprint, readInteger(FieldType::Int64, reversed.data())},
                10};
    }
    const std::int64_t id = bytes.size() >= 9 && bytes[0] == 0 ? readInteger(FieldType::Int64, &bytes[1]) : 0;
    return id > 0 && id < kMaxPlausibleId
               ? PayloadFraming{FramingKind::Apicurio, {SchemaKey::Kind::GlobalId, id}, 9, false}
               : confluentPrefix(bytes);
}

// Two cluster aliases; version 0 and a time.
bool looksLikeHeartbeat(const RecordView& record) {
    const ByteView key = record.key.bytes;
    return record.value.bytes.size() == 10 && readInteger(FieldType::Int32, record.value.bytes.data()) == 0 &&
           record.value.bytes[4] == 1 && key.size() > 4 && key[0] == 0 && key[1] + 4U < key.size() &&
           key[key[1] + 3U] + key[1] + 4U == key.size();
}

}  // namespace

std::string_view PayloadFraming::name() const {
    static constexpr std::array kNames{"none", "confluent",    "confluent-header", "apicurio", "apicurio-header",
                                       "glue", "single-object"};
    return kNames.at(static_cast<std::size_t>(kind));
}

PayloadFraming framingOf(const RecordView& record, RecordSide side) {
    const bool isKey = side == RecordSide::Key;
    const std::string_view apicurio = isKey ? "apicurio.key." : "apicurio.value.";
    PayloadFraming found;
    ByteView messageName;
    bool isAvroJson = false;
    RecordHeaders headers(record);
    // Deserializers take the last header of a name.
    for (RecordHeaderView header; headers.next(header);) {
        const ByteView value = header.value.bytes;
        const std::string_view name = header.key.starts_with(apicurio) ? header.key.substr(apicurio.size()) : "";
        if (header.key == (isKey ? "__key_schema_id" : "__value_schema_id")) {
            const PayloadFraming id = confluentPrefix(value);
            found = id.size > 0
                        ? PayloadFraming{FramingKind::ConfluentHeader, id.key, 0, true, false, value.subspan(id.size)}
                        : found;
        } else if ((name == "globalId" || name == "contentId") && value.size() == sizeof(std::int64_t)) {
            found.kind = FramingKind::ApicurioHeader;
            found.key = {name == "globalId" ? SchemaKey::Kind::GlobalId : SchemaKey::Kind::Id,
                         readInteger(FieldType::Int64, value.data())};
        } else if (header.key == (isKey ? "apicurio.protobuf.type.key" : "apicurio.protobuf.type")) {
            messageName = value;
        } else if (name == "encoding") {
            isAvroJson = asText(value) == "JSON";
        }
    }
    if (found.kind == FramingKind::ApicurioHeader) {
        found.inHeader = messageName;
        found.isAvroJson = isAvroJson;
    }
    return found.isHeader() ? found : prefixFraming((isKey ? record.key : record.value).bytes);
}

bool mayHaveFraming(const RecordView& record, RecordSide side) {
    if (startsLikeFraming((side == RecordSide::Key ? record.key : record.value).bytes)) {
        return true;
    }
    RecordHeaders headers(record);
    for (RecordHeaderView header; headers.next(header);) {
        if (header.key.ends_with("_schema_id") || header.key.starts_with("apicurio.")) {
            return true;
        }
    }
    return false;
}

Result<ByteBuffer> inflatePayload(ByteView compressed, const Limits& limits) {
    z_stream stream{};
    stream.next_in = const_cast<std::uint8_t*>(compressed.data());
    stream.avail_in = static_cast<uInt>(compressed.size());
    DecompressedBytes out;
    out.begin(compressed.size(), limits);
    int status = inflateInit_(&stream, ZLIB_VERSION, sizeof(stream));
    while (status == Z_OK && !out.exceeded()) {
        const auto room = out.room(4 * compressed.size() + 1);
        stream.next_out = room.data();
        stream.avail_out = static_cast<uInt>(room.size());
        status = inflate(&stream, Z_NO_FLUSH);
        out.commit(static_cast<std::size_t>(stream.next_out - room.data()));
    }
    inflateEnd(&stream);
    if (out.exceeded() || status != Z_STREAM_END) {
        return failure(MessageId::Other,
                       {out.exceeded() ? out.exceeded()->text() : "the body is not complete zlib data"});
    }
    return out.take();
}

std::string mirrorMakerDefinition(std::string_view topic, const RecordView& record, RecordSide side) {
    // Each key starts with the int16 length of a name.
    if (record.key.bytes.empty() || record.key.bytes[0] != 0) {
        return {};
    }
    const bool isInternal = topic.ends_with("internal");
    const char* type = isInternal && topic.find("mm2-offset-syncs") != std::string_view::npos ? "MirrorOffsetSync"
                       : isInternal && topic.find("checkpoints") != std::string_view::npos    ? "MirrorCheckpoint"
                       : looksLikeHeartbeat(record)                                           ? "MirrorHeartbeat"
                                                                                              : nullptr;
    return type != nullptr ? std::string(type) + (side == RecordSide::Key ? "Key" : "Value") : std::string();
}

bool hasConnectSettings(std::string_view text) {
    const std::string_view settings = text.substr(std::min(text.find(R"({"properties":{)"), text.size()));
    return settings.contains(R"("connector.class":)") || settings.contains(R"("task.class":)");
}

bool mayHoldConnectSecret(ByteView records) {
    // The key after its length.
    const std::size_t at = asText(records).find("\x16session-key");
    const bool hasSessionKey = at != std::string_view::npos && asText(records).substr(at).contains("\"algorithm\"");
    return hasSessionKey || hasConnectSettings(asText(records));
}

RecordView withMaskedValue(RecordView record) {
    static const std::string kStars(4096, '*');
    record.value.bytes = asBytes(std::string_view(kStars).substr(0, record.value.bytes.size()));
    return record;
}

}  // namespace brokerscope
