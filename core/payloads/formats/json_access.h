#pragma once

#include "core/value/json_reader_document.h"

namespace brokerscope {

// Lenient access to parsed JSON: what is missing or of another type reads as null or empty.

inline const JsonValue* findMember(const JsonValue& object, std::string_view name) {
    if (const auto* members = object.as<JsonValue::Object>()) {
        for (const JsonMember& member : *members) {
            if (member.name == name) {
                return &member.value;
            }
        }
    }
    return nullptr;
}

template <typename T>
const T& memberAs(const JsonValue& object, std::string_view name) {
    static const T kEmpty{};
    const JsonValue* member = findMember(object, name);
    return member != nullptr && member->as<T>() != nullptr ? *member->as<T>() : kEmpty;
}

// "field a.b[2]: REASON" for the path ".a.b[2]"; the reason alone for an empty one.
inline std::string fieldProblem(const std::string& path, const std::string& reason) {
    return path.empty() ? reason : "field " + path.substr(path[0] == '.' ? 1 : 0) + ": " + reason;
}

}  // namespace brokerscope
