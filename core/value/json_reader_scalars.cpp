#include "core/value/json_reader_scalars.h"

#include "core/base/hex.h"
#include "core/base/strings/base64.h"
#include "core/base/strings/parse_integer.h"
#include "core/base/strings/utf8.h"
#include "core/schema/definitions/default_value.h"

#include <array>
#include <cmath>
#include <limits>

namespace brokerscope {
namespace {

std::unexpected<Error> failureAt(const std::string& path, MessageId id, std::vector<std::string> arguments) {
    return std::unexpected<Error>(Error{id, std::move(arguments), std::nullopt, path});
}

// A pasted value may be long; its beginning is enough to find it.
std::string shortened(std::string_view text) {
    constexpr std::size_t kShown = 60;
    return text.size() <= kShown ? std::string(text) : displayUtf8(asBytes(text.substr(0, kShown))) + "…";
}

// 3, 3.0 or "3". From 2^53 on, a number with a fraction or exponent may have been rounded.
std::optional<std::int64_t> wholeNumber(const JsonValue& json) {
    constexpr double kMaxExact = 9007199254740992.0;
    if (const auto* real = json.as<double>();
        real != nullptr && std::abs(*real) < kMaxExact && std::trunc(*real) == *real) {
        return static_cast<std::int64_t>(*real);
    }
    if (const auto* text = json.as<std::string>()) {
        return parseInteger<std::int64_t>(*text);
    }
    const auto* integer = json.as<std::int64_t>();
    return integer != nullptr ? std::optional(*integer) : std::nullopt;
}

Result<DraftValue> boolFromJson(const JsonValue& json, const std::string& path) {
    if (const bool* value = json.as<bool>()) {
        return std::int64_t{*value ? 1 : 0};
    }
    if (json.as<std::int64_t>() == nullptr && json.as<JsonBigInteger>() == nullptr) {
        return wrongType(path, "true or false", json);
    }
    return integerFromJson(json, 0, 255, path).transform([](std::int64_t value) { return DraftValue(value); });
}

Result<DraftValue> realFromJson(const JsonValue& json, const std::string& path) {
    if (const double* value = json.as<double>()) {
        return *value;
    }
    if (const auto* value = json.as<std::int64_t>()) {
        return static_cast<double>(*value);
    }
    if (const auto* value = json.as<JsonBigInteger>()) {
        return std::strtod(value->digits.c_str(), nullptr);
    }
    struct Special {
        std::string_view text;
        double value;
    };
    static constexpr std::array kSpecials{
        Special{"NaN", std::numeric_limits<double>::quiet_NaN()},
        Special{"Infinity", std::numeric_limits<double>::infinity()},
        Special{"-Infinity", -std::numeric_limits<double>::infinity()},
    };
    const auto* text = json.as<std::string>();
    if (text == nullptr) {
        return wrongType(path, "a number", json);
    }
    for (const Special& special : kSpecials) {
        if (*text == special.text) {
            return special.value;
        }
    }
    if (const auto quoted = parseJson(*text, {}); quoted && quoted->as<std::string>() == nullptr) {
        if (auto number = realFromJson(*quoted, path)) {
            return number;
        }
    }
    return failureAt(path, MessageId::InvalidValue, {path, shortened(*text), "a number, NaN, Infinity or -Infinity"});
}

Result<DraftValue> textualFromJson(FieldType type, const JsonValue& json, const std::string& path) {
    const auto* text = json.as<std::string>();
    if (type == FieldType::String) {
        return text != nullptr ? Result<DraftValue>(DraftText{*text}) : wrongType(path, "a string", json);
    }
    if (type == FieldType::Uuid) {
        if (text == nullptr) {
            return wrongType(path, "a uuid string", json);
        }
        if (const auto id = Uuid::fromString(*text)) {
            return *id;
        }
        return failureAt(path, MessageId::InvalidValue,
                         {path, shortened(*text), "a uuid (22 base64 characters, or hyphenated hexadecimal)"});
    }
    if (text == nullptr) {
        return wrongType(path, "a base64 string", json);
    }
    if (auto bytes = fromBase64(*text)) {
        return std::move(*bytes);
    }
    return failureAt(path, MessageId::InvalidValue, {path, shortened(*text), "base64"});
}

}  // namespace

std::unexpected<Error> wrongType(const std::string& path, std::string expected, const JsonValue& found) {
    return failureAt(path, MessageId::JsonWrongType, {path, std::move(expected), std::string(found.kindName())});
}

Result<std::int64_t> integerFromJson(const JsonValue& json, std::int64_t least, std::int64_t greatest,
                                     const std::string& path) {
    std::string digits;
    if (const auto value = wholeNumber(json)) {
        if (*value >= least && *value <= greatest) {
            return *value;
        }
        digits = std::to_string(*value);
    } else if (const auto* big = json.as<JsonBigInteger>()) {
        digits = shortened(big->digits);
    } else if (json.as<double>() != nullptr) {
        return failureAt(path, MessageId::JsonWrongType, {path, "an integer", "a number that is not exactly whole"});
    } else {
        return wrongType(path, "an integer", json);
    }
    return failureAt(path, MessageId::ValueOutOfRange, {path, digits, std::to_string(least), std::to_string(greatest)});
}

Result<ByteBuffer> hexFromJson(const JsonValue& json, const std::string& path) {
    const auto* text = json.as<std::string>();
    if (text == nullptr) {
        return wrongType(path, "a hexadecimal string", json);
    }
    return fromHex(*text).transform_error([&path](Error error) {
        error.path = path;
        return error;
    });
}

Result<DraftValue> scalarFromJson(FieldType type, const JsonValue& json, const std::string& path) {
    if (json.isNull()) {
        return DraftNull{};
    }
    switch (type) {
        case FieldType::Bool:
            return boolFromJson(json, path);
        case FieldType::Float64:
            return realFromJson(json, path);
        case FieldType::Uuid:
        case FieldType::String:
        case FieldType::Bytes:
        case FieldType::Records:
            return textualFromJson(type, json, path);
        default:
            break;
    }
    const IntegerLimits limits = integerLimits(type).value_or(IntegerLimits{});
    return integerFromJson(json, limits.least, limits.greatest, path).transform([](std::int64_t value) {
        return DraftValue(value);
    });
}

}  // namespace brokerscope
