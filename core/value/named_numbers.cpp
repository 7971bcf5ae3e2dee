#include "core/value/named_numbers.h"

#include "core/base/strings/ascii.h"
#include "core/schema/overlays/field_meaning.h"
#include "core/schema/schema_registry.h"

#include <algorithm>
#include <span>

namespace brokerscope {

namespace {

std::span<const EnumTable::Value> namedIntegers(const FieldSpec& field) {
    if (field.meaning == nullptr || field.meaning->enumeration == nullptr || field.type == FieldType::String) {
        return {};
    }
    return field.meaning->enumeration->values;
}

bool takesErrorNames(const FieldSpec& field) {
    return field.meaning != nullptr && field.meaning->isErrorCode;
}

}  // namespace

bool isApiKeyField(const FieldSpec& field) {
    return field.type == FieldType::Int16 && field.name.ends_with("ApiKey");
}

bool isTimeField(const FieldSpec& field) {
    return field.meaning != nullptr && field.meaning->time == FieldMeaning::TimeKind::Time;
}

std::optional<std::int64_t> namedNumber(const FieldSpec& field, std::string_view text, const ZoneOffset& zone) {
    for (const EnumTable::Value& entry : namedIntegers(field)) {
        const auto* number = std::get_if<std::int64_t>(&entry.value);
        if (number != nullptr && equalIgnoringCase(entry.name, text)) {
            return *number;
        }
    }
    const auto isNamed = [text](const auto& entry) { return equalIgnoringCase(entry.name, text); };
    if (takesErrorNames(field)) {
        const auto& errors = SchemaRegistry::embedded().errorCodes();
        if (const auto error = std::ranges::find_if(errors, isNamed); error != errors.end()) {
            return error->code;
        }
    } else if (isApiKeyField(field)) {
        const auto& apis = SchemaRegistry::embedded().apis();
        if (const auto api = std::ranges::find_if(apis, isNamed); api != apis.end()) {
            return api->key;
        }
    }
    const auto time = isTimeField(field) ? readTime(text, zone) : std::nullopt;
    return time && !time->isOfAnyDay ? std::optional(time->fromMs) : std::nullopt;
}

std::string namedNumberChoices(const FieldSpec& field) {
    if (takesErrorNames(field)) {
        return "an error name such as NOT_COORDINATOR";
    }
    if (isApiKeyField(field)) {
        return "an API name such as Fetch";
    }
    std::string names;
    for (const EnumTable::Value& entry : namedIntegers(field)) {
        names += (names.empty() ? "one of " : ", ") + entry.name;
    }
    if (!isTimeField(field)) {
        return names;
    }
    const std::string time = "a time such as 2026-12-31T08:00:00Z";
    return names.empty() ? time : time + " or " + names;
}

}  // namespace brokerscope
