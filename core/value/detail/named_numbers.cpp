#include "core/value/detail/named_numbers.h"

#include "core/schema/field_meaning.h"

#include <algorithm>
#include <cctype>
#include <span>

namespace brokerscope {

namespace {

std::span<const EnumTable::Value> namedIntegers(const FieldSpec& field) {
    if (field.meaning == nullptr || field.meaning->enumeration == nullptr || field.type == FieldType::String) {
        return {};
    }
    return field.meaning->enumeration->values;
}

}  // namespace

bool isTimeField(const FieldSpec& field) {
    return field.meaning != nullptr && field.meaning->time == FieldMeaning::TimeKind::Time;
}

std::optional<std::int64_t> namedNumber(const FieldSpec& field, std::string_view text, const ZoneOffset& zone) {
    const auto lower = [](char letter) { return std::tolower(static_cast<unsigned char>(letter)); };
    for (const EnumTable::Value& entry : namedIntegers(field)) {
        const auto* number = std::get_if<std::int64_t>(&entry.value);
        if (number != nullptr && std::ranges::equal(entry.name, text, {}, lower, lower)) {
            return *number;
        }
    }
    const auto time = isTimeField(field) ? readTime(text, zone) : std::nullopt;
    return time && !time->isOfAnyDay ? std::optional(time->fromMs) : std::nullopt;
}

std::string namedNumberChoices(const FieldSpec& field) {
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
