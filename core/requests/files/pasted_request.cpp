#include "core/requests/files/pasted_request.h"

#include "core/base/strings/ascii.h"
#include "core/base/strings/parse_integer.h"
#include "core/base/strings/uuid.h"
#include "core/codec/decoder.h"
#include "core/codec/frame_size.h"
#include "core/records/writing/record_json.h"
#include "core/requests/files/pasted_dump.h"
#include "core/value/json_edits/commented_json.h"
#include "core/value/json_reader.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kMostPasteRemarks = 8;

bool isWholeRequest(const SchemaRegistry& registry, const ByteBuffer& frame, const Limits& limits) {
    const auto tree = decodeRequestFrame(registry, std::make_shared<const ByteBuffer>(frame), {}, limits);
    return !tree->hasErrors() && tree->unread == 0;
}

Result<PastedRequest> requestOfDump(const SchemaRegistry& registry, Result<PastedDump> dump, const Limits& limits) {
    static constexpr std::array kShapeNames{"hex", "a hex dump", "an array of bytes", "a bytes literal", "base64"};
    if (!dump) {
        return std::unexpected(dump.error());
    }
    if (dump->bytes.empty()) {
        return failure(MessageId::Other, {"the text is empty"});
    }
    PastedRequest pasted{{}, kShapeNames.at(static_cast<std::size_t>(dump->shape)), {}};
    pasted.request.raw = dump->bytes;
    if (isWholeRequest(registry, dump->bytes, limits)) {
        return pasted;
    }
    dump->bytes.insert(dump->bytes.begin(), kFrameSizeBytes, 0);
    fitFrameSize(dump->bytes);
    if (isWholeRequest(registry, dump->bytes, limits)) {
        pasted.request.raw = std::move(dump->bytes);
        pasted.remarks.emplace_back("added the missing size prefix");
    } else {
        pasted.remarks.emplace_back("the bytes are not exactly one request: left unchanged");
    }
    return pasted;
}

// A dump or a literal may show the JSON that records hold, while JSON and log lines may hold words that pass for bytes.
bool holdsBytesItself(const SchemaRegistry& registry, std::string_view text, const Result<PastedDump>& dump,
                      const Limits& limits) {
    return dump && (dump->shape == DumpShape::HexDump ||
                    (dump->shape == DumpShape::Escaped && text.find('\\') < text.find('{')) ||
                    (dump->shape == DumpShape::Array && isWholeRequest(registry, dump->bytes, limits)));
}

std::string withoutSpelling(std::string_view name) {
    std::string letters = asciiLowered(name);
    std::erase(letters, '_');
    return letters;
}

const JsonPart* memberCalled(const JsonPart* object, std::string_view name) {
    if (object == nullptr) {
        return nullptr;
    }
    const auto found = std::ranges::find_if(
        object->children, [name](const JsonPart& member) { return equalIgnoringCase(member.name, name); });
    return found == object->children.end() ? nullptr : &*found;
}

// The JSON of another program, written anew with the names of a definition.
class ForeignJson {
public:
    explicit ForeignJson(const CommentedJson& json) : m_json(json) {}

    // `taken`: members that are no fields, and were understood all the same.
    Result<ValueDraft> draft(const std::shared_ptr<const MessageSpec>& spec, const JsonPart& part,
                             std::set<const JsonPart*> taken, const Limits& limits) {
        m_taken = std::move(taken);
        auto read = bodyFromJson(spec, rewritten(&spec->root, part, {}), limits);
        if (!read) {
            return std::unexpected(read.error());
        }
        for (const Diagnostic& note : read->diagnostics) {
            m_remarks.insert(note.path + ": " + note.text());
        }
        return std::move(read->draft);
    }

    // `otherwise` where there is no such part; -1 where it is no int16.
    std::int16_t number(const JsonPart* part, std::int16_t otherwise) const {
        if (part == nullptr) {
            return otherwise;
        }
        return parseInteger<std::int16_t>(m_json.textOf(*part)).value_or(-1);
    }

    bool isAllForeign() const { return m_known == 0 && !m_remarks.empty(); }

    std::vector<std::string> remarks() const {
        std::vector<std::string> told(m_remarks.begin(), m_remarks.end());
        if (told.size() > kMostPasteRemarks) {
            told.resize(kMostPasteRemarks);
            told.push_back(fmt::format("and {} more", m_remarks.size() - kMostPasteRemarks));
        }
        return told;
    }

private:
    std::string rewritten(const StructSpec* spec, const JsonPart& part, const std::string& path) {
        if (spec == nullptr || part.children.empty()) {
            std::string value = m_json.plain().substr(part.begin, part.end - part.begin);
            if (value == R"("***")" || value == R"("REDACTED")") {
                m_remarks.insert(path + ": the secret is masked in the text");
            }
            return value;
        }
        const bool isArray = part.kind == JsonPart::Kind::Array;
        std::vector<std::string> items;
        for (const JsonPart& child : part.children) {
            items.push_back(isArray ? rewritten(spec, child, path + "[]") : member(*spec, child, path));
        }
        std::erase(items, std::string());
        return fmt::format("{}{}{}", isArray ? '[' : '{', fmt::join(items, ","), isArray ? ']' : '}');
    }

    // Go writes an array of sixteen bytes so.
    std::optional<Uuid> uuidOfNumbers(const JsonPart& part) const {
        ByteBuffer bytes;
        for (const JsonPart& child : part.children) {
            if (const std::int16_t byte = number(&child, -1); std::in_range<std::uint8_t>(byte)) {
                bytes.push_back(static_cast<std::uint8_t>(byte));
            }
        }
        const bool isUuid =
            part.kind == JsonPart::Kind::Array && part.children.size() == sizeof(Uuid) && bytes.size() == sizeof(Uuid);
        return isUuid ? std::optional(Uuid::fromBytes(bytes)) : std::nullopt;
    }

    // Empty: it is left out.
    std::string member(const StructSpec& spec, const JsonPart& part, const std::string& above) {
        const std::string path = above.empty() ? part.name : above + '.' + part.name;
        const auto field = std::ranges::find(spec.fields, withoutSpelling(part.name),
                                             [](const FieldSpec& one) { return withoutSpelling(one.name); });
        if (field != spec.fields.end()) {
            ++m_known;
            const auto uuid = field->type == FieldType::Uuid && !field->isArray ? uuidOfNumbers(part) : std::nullopt;
            return fmt::format("\"{}\":{}", field->jsonName,
                               uuid ? '"' + uuid->toString() + '"' : rewritten(field->structure, part, path));
        }
        if (part.name == "_unknownTags" || part.name == "_overrides" || part.name == "_trailing" ||
            part.name == "recordsSizeInBytes") {
            return fmt::format("\"{}\":{}", part.name, rewritten(nullptr, part, path));
        }
        if (!m_taken.contains(&part)) {
            m_remarks.insert(path + ": unknown field, ignored");
        }
        return {};
    }

    const CommentedJson& m_json;
    std::set<const JsonPart*> m_taken;
    std::size_t m_known = 0;  // members that are fields
    std::set<std::string> m_remarks;
};

// Where a JSON text has the parts of a request; null: nowhere.
struct PastedParts {
    const char* what;
    const JsonPart* body;
    const JsonPart* apiKey;
    const JsonPart* version;
    const JsonPart* clientId;
};

PastedParts pastedPartsOf(const JsonPart& root) {
    const JsonPart* request = memberCalled(&root, "request");
    if (const JsonPart* header = memberCalled(&root, "requestHeader")) {
        return {"a broker request log line", request, memberCalled(header, "requestApiKey"),
                memberCalled(header, "requestApiVersion"), memberCalled(header, "clientId")};
    }
    if (const JsonPart* api = memberCalled(&root, "api")) {
        return {"an exchange as JSON", request, memberCalled(api, "key"), memberCalled(api, "version"), nullptr};
    }
    if (const JsonPart* apiKey = memberCalled(&root, "apiKey")) {
        return {"a request as JSON", &root, apiKey, memberCalled(&root, "apiVersion"), nullptr};
    }
    return {"a body as JSON", &root, nullptr, memberCalled(&root, "version"), nullptr};
}

std::optional<ValueDraft> headerWithClientId(const SchemaRegistry& registry, std::string_view clientIdJson) {
    auto header = registry.spec("RequestHeader").and_then([clientIdJson](const auto& spec) {
        return draftFromJson(spec, fmt::format(R"({{"clientId":{}}})", clientIdJson));
    });
    return header ? std::optional(std::move(header->draft)) : std::nullopt;
}

Result<PastedRequest> requestOfJson(const SchemaRegistry& registry, const CommentedJson& json, PastePlace place,
                                    const Limits& limits) {
    if (const JsonPart* hex = memberCalled(&json.root(), "hex");
        hex != nullptr && hex->kind == JsonPart::Kind::String) {
        return requestOfDump(registry, readDump(json.stringOf(*hex), limits), limits);
    }
    const PastedParts parts = pastedPartsOf(json.root());
    if (parts.body == nullptr || parts.body->kind != JsonPart::Kind::Object) {
        return failure(MessageId::Other, {fmt::format("the text is {} without a request body", parts.what)});
    }
    ForeignJson foreign(json);
    PastedRequest pasted{{}, parts.what, {}};
    pasted.request.apiKey = foreign.number(parts.apiKey, place.apiKey);
    pasted.request.version = foreign.number(parts.version, place.version);
    auto body = registry.request(pasted.request.apiKey, pasted.request.version).and_then([&](const auto& layout) {
        return foreign.draft(layout->spec, *parts.body, {parts.apiKey, parts.version}, limits);
    });
    if (!body) {
        return std::unexpected(body.error());
    }
    if (foreign.isAllForeign()) {
        return failure(MessageId::Other,
                       {fmt::format("the JSON has no field of {}: select its API first", body->spec->name)});
    }
    pasted.remarks = foreign.remarks();
    if (parts.apiKey == nullptr) {
        pasted.remarks.push_back(
            fmt::format("the text specifies no API: parsed as {} v{}", body->spec->name, pasted.request.version));
    }
    if (parts.clientId != nullptr) {
        pasted.request.header = headerWithClientId(registry, json.textOf(*parts.clientId));
    }
    pasted.request.body = std::move(*body);
    return pasted;
}

// Blanks stand for what is before it, so that lines and columns are those of the text. Nothing: there is no object.
std::optional<std::string> jsonObjectWithin(std::string_view text) {
    const std::size_t begin = text.find('{');
    const std::size_t name = text.find_first_not_of(" \t\r\n", begin + 1);
    if (begin == std::string_view::npos || name == std::string_view::npos || (text[name] != '"' && text[name] != '}')) {
        return std::nullopt;
    }
    const std::size_t end = text.rfind('}');
    std::string json(text.substr(0, end != std::string_view::npos && end > begin ? end + 1 : text.size()));
    std::replace_if(
        json.begin(), json.begin() + static_cast<std::ptrdiff_t>(begin), [](char c) { return c != '\n'; }, ' ');
    return json;
}

}  // namespace

Result<PastedRequest> readPastedRequest(const SchemaRegistry& registry, std::string_view text, PastePlace place,
                                        const Limits& limits) {
    auto object = jsonObjectWithin(text);
    auto dump = readDump(text, limits);
    const bool isBytes = holdsBytesItself(registry, text, dump, limits);
    if (!isBytes && text.find("RequestData(") != std::string_view::npos && !object) {
        return failure(MessageId::Other, {"Java's toString() output is ambiguous and cannot be parsed; paste the JSON "
                                          "from the broker's request log (kafka.request.logger)"});
    }
    if (isBytes || !object) {
        return requestOfDump(registry, std::move(dump), limits);
    }
    return CommentedJson::parse(std::move(*object), limits).and_then([&](const CommentedJson& json) {
        return requestOfJson(registry, json, place, limits);
    });
}

}  // namespace brokerscope
