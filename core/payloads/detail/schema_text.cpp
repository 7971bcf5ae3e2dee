#include "core/payloads/detail/schema_text.h"

#include "core/payloads/detail/json_access.h"

#include <array>
#include <fmt/format.h>

namespace brokerscope {

std::string_view payloadFormatName(PayloadFormat format) {
    static constexpr std::array kNames{"auto",   "text", "json",     "hex",  "int32",       "int64",
                                       "double", "uuid", "protobuf", "avro", "mirrormaker", "unknown"};
    return kNames.at(static_cast<std::size_t>(format));
}

std::string_view payloadFormatTitle(PayloadFormat format) {
    static constexpr std::array kTitles{"Auto",   "Text", "JSON",     "Hex",  "int32",       "int64",
                                        "double", "UUID", "Protobuf", "Avro", "MirrorMaker", "Unknown format"};
    return kTitles.at(static_cast<std::size_t>(format));
}

std::string SchemaKey::toString() const {
    static constexpr std::array kForms{"",
                                       "schema ID {0}",
                                       "global ID {0}",
                                       "schema GUID {1}",
                                       "schema version {1}",
                                       "fingerprint {2:016x}",
                                       "subject {1} version {0}",
                                       "{1}"};
    return kind == Kind::Subject && number == kLatest
               ? "subject " + text
               : fmt::format(fmt::runtime(kForms.at(static_cast<std::size_t>(kind))), number, text,
                             static_cast<std::uint64_t>(number));
}

SchemaText schemaTextOf(const JsonValue& object, std::string origin) {
    const std::string type = memberAs<std::string>(object, "schemaType");
    SchemaText schema{type == "PROTOBUF" ? PayloadFormat::Protobuf
                      : type == "JSON"   ? PayloadFormat::Json
                                         : PayloadFormat::Avro,
                      memberAs<std::string>(object, "schema"),
                      memberAs<std::int64_t>(object, "id"),
                      {},
                      std::move(origin)};
    for (const JsonValue& reference : memberAs<JsonValue::Array>(object, "references")) {
        schema.references.push_back({memberAs<std::string>(reference, "name"),
                                     {SchemaKey::Kind::Subject, memberAs<std::int64_t>(reference, "version"),
                                      memberAs<std::string>(reference, "subject")}});
    }
    return schema;
}

}  // namespace brokerscope
