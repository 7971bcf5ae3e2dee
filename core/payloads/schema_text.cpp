#include "core/payloads/schema_text.h"

#include "core/payloads/formats/json_access.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace brokerscope {

namespace {

// Migration rules and those for reading are the consumer's. A rule of an unknown mode counts.
std::vector<std::string> writeRulesOf(const JsonValue& object) {
    constexpr std::array<std::string_view, 4> kConsumerModes{"READ", "UPGRADE", "DOWNGRADE", "UPDOWN"};
    std::vector<std::string> rules;
    for (const JsonMember& list : memberAs<JsonValue::Object>(object, "ruleSet")) {
        const auto* entries = list.value.as<JsonValue::Array>();
        if (entries == nullptr) {
            continue;
        }
        for (const JsonValue& rule : *entries) {
            const std::string mode = memberAs<std::string>(rule, "mode");
            if (!memberAs<bool>(rule, "disabled") && std::ranges::count(kConsumerModes, mode) == 0) {
                rules.push_back(
                    fmt::format("{} ({})", memberAs<std::string>(rule, "name"), memberAs<std::string>(rule, "type")));
            }
        }
    }
    return rules;
}

}  // namespace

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

std::string_view contextOf(std::string_view subject) {
    const bool hasContext = subject.starts_with(":.") && !subject.starts_with(":.:");
    return hasContext ? subject.substr(0, subject.find(':', 1) + 1) : std::string_view();
}

std::string plainSubject(std::string_view subject) {
    constexpr std::string_view kDefaultContext = ":.:";
    return std::string(subject.substr(subject.starts_with(kDefaultContext) ? kDefaultContext.size() : 0));
}

SchemaText schemaTextOf(const JsonValue& object, std::string origin, std::string_view context) {
    const std::string type = memberAs<std::string>(object, "schemaType");
    SchemaText schema{type == "PROTOBUF" ? PayloadFormat::Protobuf
                      : type == "JSON"   ? PayloadFormat::Json
                                         : PayloadFormat::Avro,
                      memberAs<std::string>(object, "schema"),
                      memberAs<std::int64_t>(object, "id"),
                      {},
                      std::move(origin)};
    schema.writeRules = writeRulesOf(object);
    const std::string own = memberAs<std::string>(object, "subject");
    const std::string inherited(own.empty() ? context : contextOf(own));
    for (const JsonValue& reference : memberAs<JsonValue::Array>(object, "references")) {
        const std::string subject = plainSubject(memberAs<std::string>(reference, "subject"));
        schema.references.push_back({memberAs<std::string>(reference, "name"),
                                     {SchemaKey::Kind::Subject, memberAs<std::int64_t>(reference, "version"),
                                      contextOf(subject).empty() ? inherited + subject : subject}});
    }
    return schema;
}

}  // namespace brokerscope
