#include "core/capture/log_lines/rebuilt_frame.h"

#include "core/base/strings/parse_integer.h"
#include "core/codec/encoder.h"
#include "core/codec/frame_layouts.h"
#include "core/codec/frame_size.h"
#include "core/exchange/request_frame.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/error_codes.h"
#include "core/value/json_reader_scalars.h"

#include "core/schema/overlays/field_meaning.h"
#include <algorithm>
#include <bit>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::array<std::string_view, 4> kLogPlaceholders{"REDACTED", "[hidden]", "[redacted]", "(redacted)"};

std::optional<std::int64_t> loggedInteger(const JsonValue& value) {
    if (const auto* word = value.as<std::string>()) {
        return parseInteger<std::int64_t>(*word);
    }
    const auto* number = value.as<std::int64_t>();
    return number != nullptr ? std::optional(*number) : std::nullopt;
}

std::optional<DraftValue> bytesOfNumbers(const JsonValue::Array& numbers) {
    ByteBuffer bytes;
    for (const JsonValue& number : numbers) {
        const auto byte = loggedInteger(number);
        if (!byte || !std::in_range<std::int8_t>(*byte)) {
            return std::nullopt;
        }
        bytes.push_back(static_cast<std::uint8_t>(*byte));
    }
    return bytes;
}

std::optional<DraftValue> loggedScalar(FieldType type, const JsonValue& value) {
    if (const auto* numbers = value.as<JsonValue::Array>(); numbers != nullptr && type == FieldType::Bytes) {
        return bytesOfNumbers(*numbers);
    }
    const auto convert = [type](const JsonValue& json) { return scalarFromJson(type, json, {}); };
    const auto* word = value.as<std::string>();
    Result<DraftValue> scalar;
    if (word == nullptr || type == FieldType::String || type == FieldType::Uuid || type == FieldType::Bytes) {
        scalar = convert(value);
    } else if (const auto integer = loggedInteger(value)) {
        scalar = convert({*integer});
    } else {
        scalar = parseJson(*word, {}).and_then(convert);
    }
    return scalar ? std::optional(std::move(*scalar)) : std::nullopt;
}

// Makes the draft of one body.
class LoggedBody {
public:
    LoggedBody(int version, bool isFlexible) : m_version(version), m_isFlexible(isFlexible) {}

    std::optional<DraftStruct> structure(const StructSpec& spec, const JsonValue& value) {
        const auto* members = value.as<JsonValue::Object>();
        const auto values = members != nullptr ? valuesOfFields(spec, *members) : std::nullopt;
        if (!values) {
            return std::nullopt;
        }
        DraftStruct draft = makeStruct(spec);
        for (const FieldSpec& field : spec.fields) {
            const JsonValue* logged = (*values)[field.index];
            if (logged == nullptr || !field.versions.contains(m_version)) {
                continue;
            }
            auto converted = field.isArray && !logged->isNull() ? array(field, *logged) : single(field, *logged);
            if (!converted) {
                return std::nullopt;
            }
            draft.fields[field.index] = std::move(*converted);
        }
        return draft;
    }

    RebuiltFrame frame(ByteBuffer bytes) const {
        const std::uint64_t wireBytes = m_hasUnknownSize ? 0 : bytes.size() + m_omittedBytes;
        return {.bytes = std::make_shared<const ByteBuffer>(std::move(bytes)),
                .wireBytes = wireBytes,
                .lacksRecords = m_hasUnknownSize || m_omittedBytes > 0,
                .isRedacted = m_isRedacted};
    }

private:
    // By FieldSpec::index. Releases rename fields but cannot reorder them, so unknown names stand for the missing
    // fields if there are as many. With none missing, they are fields of other versions.
    std::optional<std::vector<const JsonValue*>> valuesOfFields(const StructSpec& spec,
                                                                const JsonValue::Object& members) const {
        std::vector<const JsonValue*> values(spec.fields.size());
        std::vector<const JsonValue*> unknown;
        for (const JsonMember& member : members) {
            const auto field = std::ranges::find_if(
                spec.fields, [&member](const FieldSpec& one) { return isSameLoggedName(member.name, one.name); });
            if (field == spec.fields.end()) {
                if (member.name != "_tagged_fields") {
                    unknown.push_back(&member.value);
                }
            } else if (std::exchange(values[field->index], &member.value) != nullptr) {
                return std::nullopt;
            }
        }
        std::size_t renamed = 0;
        for (const FieldSpec& field : spec.fields) {
            if (values[field.index] == nullptr && field.versions.contains(m_version) && !field.tag) {
                if (renamed == unknown.size()) {
                    return std::nullopt;
                }
                values[field.index] = unknown[renamed++];
            }
        }
        return renamed == 0 || renamed == unknown.size() ? std::optional(std::move(values)) : std::nullopt;
    }

    std::optional<DraftValue> array(const FieldSpec& field, const JsonValue& value) {
        const auto* elements = value.as<JsonValue::Array>();
        if (elements == nullptr) {
            return std::nullopt;
        }
        auto draft = std::make_unique<DraftArray>();
        for (const JsonValue& element : *elements) {
            auto converted = element.isNull() ? std::nullopt : single(field, element);
            if (!converted) {
                return std::nullopt;
            }
            draft->elements.push_back(std::move(*converted));
        }
        return draft;
    }

    std::optional<DraftValue> single(const FieldSpec& field, const JsonValue& value) {
        if (field.type == FieldType::Records) {
            return records(field, value);
        }
        if (value.isNull()) {
            return DraftNull{};
        }
        if (field.type == FieldType::Struct) {
            auto draft = structure(*field.structure, value);
            if (!draft) {
                return std::nullopt;
            }
            return std::make_unique<DraftStruct>(std::move(*draft));
        }
        if (const auto* text = value.as<std::string>();
            text != nullptr && std::ranges::count(kLogPlaceholders, *text) > 0) {
            m_isRedacted = true;
        }
        auto scalar = loggedScalar(field.type, value);
        // Secret bytes are logged as empty.
        const auto* bytes = scalar ? std::get_if<ByteBuffer>(&*scalar) : nullptr;
        if (bytes != nullptr && bytes->empty() && field.meaning != nullptr && !field.meaning->secrets.empty()) {
            m_isRedacted = true;
        }
        return scalar;
    }

    // Logs have "MemoryRecords(size=78, …)", the size alone, or an empty string whatever the size.
    DraftValue records(const FieldSpec& field, const JsonValue& value) {
        constexpr unsigned kVarintBits = 7;
        const JsonValue& named = loggedMember(value, "size");
        const std::int64_t size = loggedInteger(named.isNull() ? value : named).value_or(-1);
        if (size == 0 || value.isNull()) {
            return ByteBuffer();
        }
        if (std::in_range<std::uint32_t>(size)) {
            const auto bytes = static_cast<std::uint64_t>(size);
            const auto prefixGrowth = (static_cast<unsigned>(std::bit_width(bytes + 1)) - 1) / kVarintBits;
            m_omittedBytes += bytes + (m_isFlexible ? prefixGrowth : 0);
        } else {
            m_hasUnknownSize = true;
        }
        return field.nullableVersions.contains(m_version) ? DraftValue(DraftNull{}) : DraftValue(ByteBuffer());
    }

    int m_version;
    bool m_isFlexible;
    std::uint64_t m_omittedBytes = 0;
    bool m_hasUnknownSize = false;
    bool m_isRedacted = false;
};

Result<ByteBuffer> loggedHeaderBytes(const SchemaRegistry& registry, const SchemaChoice& choice,
                                     const ProtocolLine& line, bool isRequest) {
    const auto responseLayout = [&registry](int version) { return registry.responseHeader(version); };
    const auto layout =
        isRequest ? requestHeaderLayout(registry, line.apiKey, line.apiVersion, choice)
                  : registry.responseHeaderVersion(line.apiKey, line.apiVersion, choice).and_then(responseLayout);
    if (!layout) {
        return std::unexpected(layout.error());
    }
    ValueDraft header = ValueDraft::fromDefaults((*layout)->spec);
    setField(header.root, "CorrelationId", std::int64_t{line.correlationId});
    if (isRequest) {
        setField(header.root, "RequestApiKey", std::int64_t{line.apiKey});
        setField(header.root, "RequestApiVersion", std::int64_t{line.apiVersion});
    }
    if (header.root.spec->find("ClientId") != nullptr) {
        setField(header.root, "ClientId", DraftText{line.clientId});
    }
    return encodeBytes(**layout, header);
}

}  // namespace

std::optional<RebuiltFrame> rebuildFrame(const SchemaRegistry& registry, const SchemaChoice& choice,
                                         const ProtocolLine& line, MessageType type) {
    const bool isRequest = type == MessageType::Request;
    const std::optional<JsonValue>& logged = isRequest ? line.request : line.response;
    if (!logged) {
        return std::nullopt;
    }
    // KIP-511: this refusal has the form of v0.
    const bool isFallback = !isRequest && line.apiKey == api_key::kApiVersions &&
                            loggedInteger(loggedMember(*logged, "errorCode")) == error_code::kUnsupportedVersion;
    const int version = isFallback ? 0 : line.apiVersion;
    const auto layout =
        isRequest ? registry.request(line.apiKey, version, choice) : registry.response(line.apiKey, version, choice);
    const auto header = loggedHeaderBytes(registry, choice, line, isRequest);
    if (!layout || !header) {
        return std::nullopt;
    }
    const auto& spec = (*layout)->spec;
    LoggedBody body(version, spec->flexibleVersions.contains(version));
    auto root = body.structure(spec->root, *logged);
    if (!root) {
        return std::nullopt;
    }
    const ValueDraft draft{spec, std::move(*root), {}};
    if (std::ranges::count(validateDraft(**layout, draft), Severity::Error, &Diagnostic::severity) > 0) {
        return std::nullopt;
    }
    ByteBuffer bytes = encodeBytes(**layout, draft);
    bytes.insert(bytes.begin(), header->begin(), header->end());
    bytes.insert(bytes.begin(), kFrameSizeBytes, 0);
    fitFrameSize(bytes);
    return body.frame(std::move(bytes));
}

}  // namespace brokerscope
