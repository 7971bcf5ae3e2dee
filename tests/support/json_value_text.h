#pragma once

#include "core/value/json_reader_document.h"

#include <fmt/format.h>

namespace brokerscope::testing {

// A text that differs for any two values that differ, also in the type of a number.
inline std::string jsonValueText(const JsonValue& value) {
    std::string text = fmt::format("<{}:", value.data.index());
    if (const auto* members = value.as<JsonValue::Object>()) {
        for (const JsonMember& member : *members) {
            text += fmt::format("{}:{}={}", member.name.size(), member.name, jsonValueText(member.value));
        }
    } else if (const auto* elements = value.as<JsonValue::Array>()) {
        for (const JsonValue& element : *elements) {
            text += jsonValueText(element);
        }
    } else if (const auto* string = value.as<std::string>()) {
        text += fmt::format("{}:{}", string->size(), *string);
    } else if (const auto* big = value.as<JsonBigInteger>()) {
        text += big->digits;
    } else if (const auto* integer = value.as<std::int64_t>()) {
        text += std::to_string(*integer);
    } else if (const auto* real = value.as<double>()) {
        text += fmt::format("{}", *real);
    } else if (const auto* flag = value.as<bool>()) {
        text += *flag ? "true" : "false";
    }
    return text + '>';
}

inline std::string jsonValueText(const Result<JsonValue>& parsed) {
    return parsed ? jsonValueText(*parsed) : parsed.error().text();
}

inline std::string jsonValueText(const Result<const JsonValue*>& read) {
    return read ? jsonValueText(**read) : read.error().text();
}

}  // namespace brokerscope::testing
