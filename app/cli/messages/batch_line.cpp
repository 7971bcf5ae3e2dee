#include "app/cli/messages/batch_line.h"

#include "core/base/strings/json_fault.h"
#include "core/value/json_edits/commented_json.h"

#include <limits>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

using Json = nlohmann::json;

std::string unquoted(std::string_view text) {
    // Hex digits, the longest texts by far, hold no escapes.
    if (text.find('\\') == std::string_view::npos) {
        return std::string(text.substr(1, text.size() - 2));
    }
    return Json::parse(text).get<std::string>();
}

std::unexpected<Error> syntaxError(std::string_view line) {
    try {
        const Json ignored = Json::parse(line);
    } catch (const Json::parse_error& error) {
        return failure(MessageId::JsonSyntax, {jsonFaultReason(error.what()), "1", std::to_string(error.byte)});
    } catch (const Json::exception& error) {
        return failure(MessageId::JsonSyntax, {error.what(), "1", "1"});
    }
    return failure(MessageId::JsonSyntax, {"not an object", "1", "1"});
}

std::string kindOf(std::string_view raw) {
    switch (raw.front()) {
        case '"':
            return "text";
        case '{':
            return "an object";
        case '[':
            return "an array";
        case 't':
        case 'f':
            return "a boolean";
        case 'n':
            return "null";
        default:
            return "the number " + std::string(raw);
    }
}

std::unexpected<Error> wrongType(std::string_view key, const char* expected, std::string_view raw) {
    return failure(MessageId::JsonWrongType, {std::string(key), expected, kindOf(raw)});
}

}  // namespace

Result<BatchLine> BatchLine::parse(std::string_view line) {
    if (!Json::accept(line)) {
        return syntaxError(line);
    }
    if (const std::size_t zero = line.find('\0'); zero != std::string_view::npos) {
        return failure(MessageId::JsonSyntax, {kJsonZeroByteReason, "1", std::to_string(zero + 1)});
    }
    const JsonPart root = readJsonParts(line, 1);
    if (root.kind != JsonPart::Kind::Object) {
        return wrongType("line", "an object", line.substr(root.begin, root.end - root.begin));
    }
    BatchLine parsed;
    for (const JsonPart& member : root.children) {
        parsed.m_values[member.name] = line.substr(member.begin, member.end - member.begin);
    }
    return parsed;
}

std::optional<std::string_view> BatchLine::raw(std::string_view key) const {
    const auto found = m_values.find(key);
    if (found == m_values.end() || found->second == "null") {
        return std::nullopt;
    }
    return found->second;
}

Result<std::optional<std::string>> BatchLine::text(std::string_view key) const {
    const auto value = raw(key);
    if (!value) {
        return std::nullopt;
    }
    if (value->front() != '"') {
        return wrongType(key, "text", *value);
    }
    return unquoted(*value);
}

Result<std::optional<std::int64_t>> BatchLine::number(std::string_view key) const {
    const auto value = raw(key);
    if (!value) {
        return std::nullopt;
    }
    const Json number = Json::parse(*value);
    if (!number.is_number_integer()) {
        return wrongType(key, "an integer", *value);
    }
    if (number.is_number_unsigned() &&
        number.get<std::uint64_t>() > static_cast<std::uint64_t>(std::numeric_limits<std::int64_t>::max())) {
        return failure(MessageId::ValueOutOfRange,
                       {std::string(key), std::string(*value), "-9223372036854775808", "9223372036854775807"});
    }
    return number.get<std::int64_t>();
}

Result<bool> BatchLine::flag(std::string_view key) const {
    const auto value = raw(key);
    if (!value) {
        return false;
    }
    if (*value != "true" && *value != "false") {
        return wrongType(key, "true or false", *value);
    }
    return *value == "true";
}

}  // namespace brokerscope
