#include "core/value/draft/draft_nulls.h"

#include "core/schema/definitions/default_value.h"

#include <algorithm>

namespace brokerscope {
namespace {

// Null: the wire has a null for it.
const char* expectedInsteadOfNull(const FieldSpec& field, bool isElement) {
    if (field.isArray && !isElement) {
        return nullptr;
    }
    if (field.type == FieldType::Struct) {
        return isElement || field.nullableVersions.isEmpty() ? "an object" : nullptr;
    }
    if (field.type == FieldType::Bool) {
        return "true or false";
    }
    return field.type == FieldType::Float64 || integerLimits(field.type) ? "a number" : nullptr;
}

// Every request passes here, so a path is built only where there may be something to report.
bool mayHoldNull(const DraftValue& value) {
    return std::holds_alternative<DraftNull>(value) || std::holds_alternative<std::unique_ptr<DraftArray>>(value) ||
           std::holds_alternative<std::unique_ptr<DraftStruct>>(value);
}

void addNullsOfStruct(const DraftStruct& structure, const std::string& prefix, std::vector<Error>& errors);

void addNullsOfValue(const FieldSpec& field, const DraftValue& value, const std::string& path,
                     std::vector<Error>& errors) {
    if (const auto* array = std::get_if<std::unique_ptr<DraftArray>>(&value)) {
        for (std::size_t i = 0; i < (*array)->elements.size(); ++i) {
            if (mayHoldNull((*array)->elements[i])) {
                addNullsOfValue(field, (*array)->elements[i], path + '[' + std::to_string(i) + ']', errors);
            }
        }
    } else if (const auto* structure = std::get_if<std::unique_ptr<DraftStruct>>(&value)) {
        addNullsOfStruct(**structure, path + '.', errors);
    } else if (const char* expected = expectedInsteadOfNull(field, path.ends_with(']'));
               expected != nullptr && std::holds_alternative<DraftNull>(value)) {
        errors.push_back({MessageId::JsonWrongType, {path, expected, "null"}, std::nullopt, path});
    }
}

void addNullsOfStruct(const DraftStruct& structure, const std::string& prefix, std::vector<Error>& errors) {
    for (const FieldSpec& field : structure.spec->fields) {
        const bool hasBytes = std::ranges::any_of(structure.overrides, [&field](const auto& entry) {
            return entry.first == field.index && entry.second.bytes;
        });
        if (!hasBytes && field.index < structure.fields.size() && mayHoldNull(structure.fields[field.index])) {
            addNullsOfValue(field, structure.fields[field.index], prefix + field.jsonName, errors);
        }
    }
}

}  // namespace

std::vector<Error> unwritableNulls(const DraftStruct& root) {
    std::vector<Error> errors;
    addNullsOfStruct(root, {}, errors);
    return errors;
}

Result<void> refuseUnwritableNulls(const DraftStruct& root) {
    const std::vector<Error> errors = unwritableNulls(root);
    if (!errors.empty()) {
        return std::unexpected(errors.front());
    }
    return {};
}

}  // namespace brokerscope
