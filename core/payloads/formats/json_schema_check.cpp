#include "core/payloads/formats/json_schema_check.h"

#include "core/base/strings/text_conversion.h"
#include "core/payloads/formats/json_access.h"
#include "core/payloads/formats/number_encoding.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>

namespace brokerscope {

namespace {

// Of a string, or of the strings in an array.
std::vector<std::string> keywordStrings(const JsonValue& schema, std::string_view keyword) {
    std::vector<std::string> texts;
    for (const JsonValue& each : memberAs<JsonValue::Array>(schema, keyword)) {
        if (each.as<std::string>() != nullptr) {
            texts.push_back(*each.as<std::string>());
        }
    }
    const std::string one = memberAs<std::string>(schema, keyword);
    return one.empty() ? texts : std::vector{one};
}

// Functions return the problem; empty: there is none.
struct JsonSchemaCheck {
    const JsonValue& root;
    int steps = 0;
    std::map<const JsonValue*, std::map<std::string_view, const JsonValue*>> indexes = {};  // of large objects

    const JsonValue* memberOf(const JsonValue& object, std::string_view name) {
        constexpr std::size_t kMaxUnindexed = 32;
        const auto* members = object.as<JsonValue::Object>();
        if (members == nullptr || members->size() <= kMaxUnindexed) {
            return findMember(object, name);
        }
        auto& index = indexes[&object];
        if (index.empty()) {
            for (const JsonMember& member : *members) {
                index.emplace(member.name, &member.value);
            }
        }
        const auto found = index.find(name);
        return found != index.end() ? found->second : nullptr;
    }

    std::string own(const JsonValue& schema, const JsonValue& value, const std::string& path) {
        static constexpr std::array kTypes{"null",   "boolean", "integer", "number",
                                           "number", "string",  "array",   "object"};
        const auto number = ExactNumber::parse(numberText(value));
        const bool isWhole = number && number->isWhole();
        const std::string_view type = isWhole ? "integer" : kTypes.at(value.data.index());
        const auto types = keywordStrings(schema, "type");
        if (!types.empty() && std::ranges::none_of(types, [type](const auto& each) {
                return each == type || (each == "number" && type == "integer");
            })) {
            return fieldProblem(path, fmt::format("expected {}, found {}", fmt::join(types, " or "), value.kindName()));
        }
        const auto symbols = keywordStrings(schema, "enum");
        if (type == "string" && !symbols.empty() && std::ranges::count(symbols, *value.as<std::string>()) == 0) {
            return fieldProblem(path, fmt::format("expected one of {}", fmt::join(symbols, ", ")));
        }
        for (const std::string& name : keywordStrings(schema, "required")) {
            if (type == "object" && memberOf(value, name) == nullptr) {
                return fieldProblem(path + '.' + name, "missing");
            }
        }
        return schema.as<bool>() != nullptr && !*schema.as<bool>() ? fieldProblem(path, "not allowed by the schema")
                                                                   : "";
    }

    const JsonValue* referred(const JsonValue& schema) {
        const std::string pointer = memberAs<std::string>(schema, "$ref");
        const JsonValue* target = pointer.starts_with('#') ? &root : nullptr;
        for (const std::string& name : splitList(pointer, "#/")) {
            target = target != nullptr ? memberOf(*target, name) : nullptr;
        }
        return target;
    }

    std::string check(const JsonValue& schema, const JsonValue& value, const std::string& path, int depth) {
        constexpr int kMaxDepth = 256;
        constexpr int kMaxSteps = 4'000'000;
        std::string found =
            depth > kMaxDepth || ++steps > kMaxSteps ? "the schema is too complex to check" : own(schema, value, path);
        const auto also = [&](const JsonValue* inner, const JsonValue& part, const std::string& step) {
            found = found.empty() && inner != nullptr ? check(*inner, part, path + step, depth + 1) : found;
        };
        also(referred(schema), value, {});
        for (const JsonValue& each : memberAs<JsonValue::Array>(schema, "allOf")) {
            also(&each, value, {});
        }
        for (const char* keyword : {"anyOf", "oneOf"}) {
            const auto fits = [&](const JsonValue& each) {
                return (found = check(each, value, path, depth + 1)).empty();
            };
            std::ignore = found.empty() && std::ranges::any_of(memberAs<JsonValue::Array>(schema, keyword), fits);
        }
        const auto* items = findMember(schema, "prefixItems") == nullptr ? value.as<JsonValue::Array>() : nullptr;
        for (std::size_t i = 0; items != nullptr && i < items->size(); ++i) {
            also(findMember(schema, "items"), (*items)[i], fmt::format("[{}]", i));
        }
        if (const auto* members = value.as<JsonValue::Object>()) {
            const JsonValue* properties = findMember(schema, "properties");
            const JsonValue* others = findMember(schema, "patternProperties") == nullptr
                                          ? findMember(schema, "additionalProperties")
                                          : nullptr;
            for (const JsonMember& member : *members) {
                const JsonValue* declared = properties != nullptr ? memberOf(*properties, member.name) : nullptr;
                also(declared != nullptr ? declared : others, member.value, '.' + member.name);
            }
        }
        return found;
    }
};

}  // namespace

Result<void> checkJsonSchema(const JsonValue& schema, const JsonValue& value) {
    const std::string problem = JsonSchemaCheck{schema}.check(schema, value, {}, 0);
    return problem.empty() ? Result<void>() : failure(MessageId::Other, {problem});
}

}  // namespace brokerscope
