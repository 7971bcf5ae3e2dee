#include "core/payloads/payload_encoder.h"

#include "core/base/hex.h"
#include "core/base/strings/utf8.h"
#include "core/base/strings/uuid.h"
#include "core/codec/byte_writer.h"
#include "core/payloads/formats/avro_encoder.h"
#include "core/payloads/formats/json_schema_check.h"
#include "core/payloads/formats/number_encoding.h"
#include "core/payloads/formats/protobuf_encoder.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {

namespace {

Result<ByteBuffer> encodePrimitive(PayloadFormat format, std::string_view text) {
    ByteWriter out(text.size() + 1);
    const bool isInteger = format == PayloadFormat::Int32 || format == PayloadFormat::Int64;
    const auto exact = isInteger ? ExactNumber::parse(text) : std::nullopt;
    const auto number = exact ? exact->toInt64() : std::nullopt;
    const auto bits = format == PayloadFormat::Double ? realBits(text, sizeof(double)) : std::nullopt;
    if (number && (format == PayloadFormat::Int64 || std::in_range<std::int32_t>(*number))) {
        out.putFixed(static_cast<std::uint64_t>(*number), format == PayloadFormat::Int64 ? 8 : 4);
    } else if (bits) {
        out.putFixed(*bits, sizeof(double));
    } else if (format == PayloadFormat::Uuid && Uuid::fromString(text)) {
        out.putBytes(asBytes(Uuid::fromString(text)->toHyphenated()));
    } else if (format <= PayloadFormat::Text) {
        out.putBytes(asBytes(text));
    } else {
        return format == PayloadFormat::Hex
                   ? fromHex(text)
                   : failure(MessageId::Other,
                             {fmt::format("expected {}, found \"{}\"", payloadFormatName(format), text.substr(0, 60))});
    }
    return out.finish();
}

// The start of Confluent's prefix; empty for a file.
Result<ByteBuffer> registryPrefix(const SchemaKey& key, const SchemaText& schema) {
    if (!schema.writeRules.empty()) {
        return failure(MessageId::Other,
                       {fmt::format("the schema has rules that Brokerscope does not apply: {}. Write these records "
                                    "with a serializer that does",
                                    fmt::join(schema.writeRules, ", "))});
    }
    if (key.kind == SchemaKey::Kind::File) {
        return ByteBuffer();
    }
    const std::int64_t id = key.kind == SchemaKey::Kind::Id ? key.number : schema.id;
    if (id <= 0 || id > INT32_MAX) {
        return failure(MessageId::Other, {fmt::format("{} gives the schema no valid ID", schema.origin)});
    }
    ByteWriter prefix;
    prefix.putByte(0);
    prefix.putFixed(static_cast<std::uint64_t>(id), 4);
    return prefix.finish();
}

}  // namespace

Result<PayloadEncoder> PayloadEncoder::create(SchemaStore& schemas, const PayloadChoice& choice, std::string_view topic,
                                              RecordSide side, const Limits& limits, const CancelToken& cancel) {
    PayloadEncoder encoder;
    encoder.m_format = choice.format;
    encoder.m_limits = limits;
    if (choice.format == PayloadFormat::Protobuf) {
        return failure(MessageId::Other, {"encoding Protobuf needs a schema: FILE.proto:MESSAGE, id:N or latest"});
    }
    if (choice.format != PayloadFormat::Unknown) {
        return encoder;
    }
    const SchemaLookup found = schemas.find(schemaKeyInTopic(choice.schema, topic, side), cancel);
    const auto jsonSchema = found.and_then([&](const auto& each) {
        return each->source.format == PayloadFormat::Json ? parseJson(each->source.text, limits) : JsonValue();
    });
    if (!jsonSchema) {
        return std::unexpected(jsonSchema.error());
    }
    const PayloadSchema& schema = **found;
    encoder.m_schema = *found;
    encoder.m_format = schema.source.format;
    encoder.m_jsonSchema = *jsonSchema;
    const auto id = registryPrefix(choice.schema, schema.source);
    if (!id) {
        return std::unexpected(id.error());
    }
    ByteWriter prefix;
    prefix.putBytes(*id);
    if (encoder.m_format == PayloadFormat::Protobuf) {
        const std::vector<std::int64_t> first{0};
        encoder.m_message = choice.message.empty() ? schema.protobuf.message(first, MapEntries::Declared)
                                                   : schema.protobuf.message(choice.message);
        const auto indexes =
            encoder.m_message != nullptr ? schema.protobuf.indexesOf(*encoder.m_message) : std::vector<std::int64_t>();
        if (indexes.empty() && schema.protobuf.messageNames().empty()) {
            return failure(MessageId::Other, {schema.source.origin + ": the schema has no messages"});
        }
        if (indexes.empty()) {
            return failure(MessageId::Other, {fmt::format("no message \"{}\"; the schema has: {}", choice.message,
                                                          fmt::join(schema.protobuf.messageNames(), ", "))});
        }
        if (indexes != first) {
            prefix.putZigzag(std::ssize(indexes));
        }
        std::ranges::for_each(indexes, [&prefix](std::int64_t index) { prefix.putZigzag(index); });
    } else if (!choice.message.empty()) {
        return failure(MessageId::Other, {"only a Protobuf schema has messages to select"});
    }
    encoder.m_prefix = choice.schema.kind == SchemaKey::Kind::File ? ByteBuffer() : prefix.finish();
    return encoder;
}

Result<ByteBuffer> PayloadEncoder::body(std::string_view text) const {
    if (m_schema == nullptr && m_format != PayloadFormat::Json) {
        return encodePrimitive(m_format, text);
    }
    const bool isBareString =
        m_format == PayloadFormat::Avro && m_schema->avro.root().kind == AvroKind::String && !text.starts_with('"');
    if (isBareString && firstInvalidUtf8(asBytes(text))) {
        return failure(MessageId::Other, {"invalid UTF-8"});
    }
    const Result<JsonValue> value =
        isBareString ? JsonValue{std::string(text)} : parseJson(text, m_limits, {.isExact = true});
    if (!value) {
        return failure(MessageId::Other, {value.error().text()});
    }
    if (m_format == PayloadFormat::Json) {
        return checkJsonSchema(m_jsonSchema, *value).transform([text] { return ByteBuffer(text.begin(), text.end()); });
    }
    return m_message != nullptr ? encodeProtobuf(*m_message, *value)
                                : encodeAvro(m_schema->avro.root(), *value, !m_prefix.empty());
}

Result<ByteBuffer> PayloadEncoder::encode(std::string_view text) const {
    return body(text).transform([this](ByteBuffer bytes) {
        bytes.insert(bytes.begin(), m_prefix.begin(), m_prefix.end());
        return bytes;
    });
}

}  // namespace brokerscope
