#include "core/value/filter/filter_literal.h"

#include "core/base/strings/ascii.h"
#include "core/base/strings/epoch_time.h"
#include "core/base/strings/nearest_name.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <compare>
#include <fmt/format.h>

namespace brokerscope {
namespace {

struct UnitRow {
    std::string_view name;
    FilterLiteral::Unit unit;
    std::uint32_t factor;
    int exponent = 0;  // of ten
};

constexpr std::array kUnits{UnitRow{"", FilterLiteral::Unit::None, 1},
                            UnitRow{"us", FilterLiteral::Unit::Duration, 1, -3},
                            UnitRow{"ms", FilterLiteral::Unit::Duration, 1},
                            UnitRow{"s", FilterLiteral::Unit::Duration, 1000},
                            UnitRow{"m", FilterLiteral::Unit::Duration, 60'000},
                            UnitRow{"h", FilterLiteral::Unit::Duration, 3'600'000},
                            UnitRow{"B", FilterLiteral::Unit::Size, 1},
                            UnitRow{"kB", FilterLiteral::Unit::Size, 1, 3},
                            UnitRow{"MB", FilterLiteral::Unit::Size, 1, 6},
                            UnitRow{"GB", FilterLiteral::Unit::Size, 1, 9},
                            UnitRow{"KiB", FilterLiteral::Unit::Size, 1024},
                            UnitRow{"MiB", FilterLiteral::Unit::Size, 1048576},
                            UnitRow{"GiB", FilterLiteral::Unit::Size, 1073741824}};

constexpr std::array<std::string_view, 7> kOperatorTexts{":", "!=", "<", "<=", ">", ">=", "~"};
constexpr std::string_view kDecimalDigits = "0123456789";

// How a value stands to a literal. Unordered: they differ, and neither is less. Empty: the order is unknown.
using ValueOrder = std::optional<std::partial_ordering>;

bool inRelation(FilterOperator op, std::partial_ordering order) {
    switch (op) {
        case FilterOperator::Equal:
            return std::is_eq(order);
        case FilterOperator::NotEqual:
            return std::is_neq(order);
        case FilterOperator::Less:
            return std::is_lt(order);
        case FilterOperator::LessOrEqual:
            return std::is_lteq(order);
        case FilterOperator::Greater:
            return std::is_gt(order);
        case FilterOperator::GreaterOrEqual:
            return std::is_gteq(order);
        case FilterOperator::Contains:
            break;
    }
    return false;
}

ValueOrder equalIf(bool isEqual) {
    if (isEqual) {
        return std::partial_ordering::equivalent;
    }
    return std::partial_ordering::unordered;
}

ValueOrder epochOrder(std::int64_t ms, bool isOfField, const FilterLiteral& literal) {
    if (!literal.time || (isOfField && ms > 0 && !isPlausibleEpochMs(ms))) {
        return std::nullopt;
    }
    return literal.time->compare(ms, literal.zone) <=> 0;
}

// The literal is a number or a time.
ValueOrder exactOrder(const ExactNumber& number, const FilterLiteral& literal) {
    constexpr double kMaxEpochMs = 1e18;
    if (literal.exact) {
        return number.compare(*literal.exact);
    }
    const double ms = std::clamp(number.nearestDouble(), -kMaxEpochMs, kMaxEpochMs);
    if (ms > 0 && ms < 1) {
        return std::nullopt;
    }
    return epochOrder(static_cast<std::int64_t>(std::floor(ms)), true, literal);
}

ValueOrder numberOrder(const FilterValue& value, const FilterLiteral& literal) {
    const auto* whole = std::get_if<std::int64_t>(&value.value);
    if (whole != nullptr && literal.integer) {
        return *whole <=> *literal.integer;
    }
    if (whole != nullptr && literal.time) {
        return epochOrder(*whole, value.isOfField, literal);
    }
    if (const auto* real = std::get_if<double>(&value.value); real != nullptr && literal.number) {
        return *real <=> *literal.number;
    }
    if (!literal.exact && !literal.time) {
        return equalIf(literal.pattern.matches(writtenValue(value)) ||
                       (!value.label.empty() && equalIgnoringCase(value.label, literal.text)));
    }
    return ExactNumber::parse(writtenValue(value)).and_then([&literal](const ExactNumber& number) {
        return exactOrder(number, literal);
    });
}

// Such as 007 or +4930: another spelling of its number would be another code.
bool looksLikeCode(std::string_view text) {
    return text.starts_with('+') || (text.size() > 1 && text.starts_with('0') && kDecimalDigits.contains(text[1]));
}

ValueOrder writtenTimeOrder(const WrittenTime& time, const FilterLiteral& literal) {
    if (time.isOfAnyDay && literal.time && literal.time->isOfAnyDay) {
        return literal.time->compare(time.fromMs) <=> 0;
    }
    if (!time.isOfAnyDay && literal.time) {
        return epochOrder(time.fromMs, false, literal);
    }
    if (!time.isOfAnyDay && literal.integer && isPlausibleEpochMs(*literal.integer)) {
        return time.fromMs <=> *literal.integer;
    }
    return std::nullopt;
}

// Of a text that is compared with a number or a time. Nothing also for one that has digits in an unknown notation.
ValueOrder storedAsTextOrder(std::string_view text, const FilterLiteral& literal) {
    if (const auto number = ExactNumber::parse(text)) {
        return exactOrder(*number, literal);
    }
    if (const auto time = literal.hasOwnZone ? readTime(text) : readTime(text, literal.zone)) {
        return writtenTimeOrder(*time, literal);
    }
    if (literal.exact && (text == "Infinity" || text == "-Infinity")) {
        return static_cast<int>(text == "Infinity") <=> static_cast<int>(text == "-Infinity");
    }
    if (text.find_first_of(kDecimalDigits) == std::string_view::npos) {
        return std::partial_ordering::unordered;
    }
    return std::nullopt;
}

ValueOrder textOrder(const FilterValue& value, std::string_view text, FilterOperator op, const FilterLiteral& literal) {
    const bool hasOrder = literal.exact || literal.time;
    if (op != FilterOperator::Equal && op != FilterOperator::NotEqual && hasOrder) {
        return storedAsTextOrder(text, literal);
    }
    if (literal.pattern.matches(text) || (!value.label.empty() && equalIgnoringCase(value.label, literal.text))) {
        return std::partial_ordering::equivalent;
    }
    if (!value.isOfField || !hasOrder || (literal.exact && (looksLikeCode(text) || looksLikeCode(literal.text)))) {
        return std::partial_ordering::unordered;
    }
    // "A1" plainly is not 5, but "21.09.2026" may be a date.
    const ValueOrder order = storedAsTextOrder(text, literal);
    if (literal.time) {
        return order;
    }
    return order.value_or(std::partial_ordering::unordered);
}

bool hasWord(const FilterValue& value, const SearchedWord& word) {
    if (const auto* text = std::get_if<std::string_view>(&value.value)) {
        return word.isIn(*text) || word.isIn(value.label);
    }
    return word.isIn(value.label) || (value.label.empty() && word.isIn(writtenValue(value)));
}

ValueOrder valueOrder(const FilterValue& value, FilterOperator op, const FilterLiteral& literal) {
    if (const auto* text = std::get_if<std::string_view>(&value.value)) {
        return textOrder(value, *text, op, literal);
    }
    if (std::holds_alternative<FilterValue::Structure>(value.value)) {
        return std::partial_ordering::unordered;
    }
    if (const bool isFlag = std::holds_alternative<bool>(value.value);
        isFlag || std::holds_alternative<std::nullptr_t>(value.value)) {
        return equalIf((isFlag || !literal.isQuoted) && equalIgnoringCase(literal.text, writtenValue(value)));
    }
    return numberOrder(value, literal);
}

// Such as 10:41+01:00, which is that time of any day in its own zone.
void readZonedClockTime(FilterLiteral& literal) {
    const auto clock = readTime(literal.text.substr(0, literal.text.find_first_of("Zz+- ")));
    const auto moment = readTime("1970-01-01T" + literal.text);
    if (clock && moment) {
        literal.time = clock;
        literal.hasOwnZone = true;
        literal.zone = [ahead = clock->fromMs - moment->fromMs](std::int64_t /*timeMs*/) { return ahead; };
    }
}

FilterOutcome matchIf(bool holds) {
    if (holds) {
        return FilterOutcome::Match;
    }
    return FilterOutcome::Miss;
}

std::unexpected<Error> invalid(std::string_view name, std::string_view text, std::string expected,
                               const std::string& nearest) {
    if (!nearest.empty()) {
        expected += "; nearest: " + nearest;
    }
    return failure(MessageId::InvalidValue, {std::string(name), std::string(text), std::move(expected)});
}

Result<std::int64_t> apiKeyOf(const FilterLiteral& literal, std::string_view name, const SchemaRegistry& registry) {
    std::vector<std::string> names;
    for (const ApiInfo& api : registry.apis()) {
        if (equalIgnoringCase(api.name, literal.text)) {
            return api.key;
        }
        names.push_back(api.name);
    }
    return invalid(name, literal.text, std::string(filterKindSays(FilterKind::Api)), nearestName(literal.text, names));
}

Result<std::int64_t> errorCodeOf(const FilterLiteral& literal, std::string_view name, const SchemaRegistry& registry) {
    std::vector<std::string> names;
    for (const ErrorCodeInfo& error : registry.errorCodes()) {
        if (equalIgnoringCase(error.name, literal.text)) {
            return error.code;
        }
        names.push_back(error.name);
    }
    return invalid(name, literal.text, std::string(filterKindSays(FilterKind::ErrorCode)),
                   nearestName(literal.text, names));
}

bool hasPlausibleUnit(const FilterLiteral& literal, FilterKind kind) {
    switch (literal.unit) {
        case FilterLiteral::Unit::None:
            return true;
        case FilterLiteral::Unit::Duration:
            return kind == FilterKind::Duration;
        case FilterLiteral::Unit::Size:
            break;
    }
    return kind == FilterKind::Size;
}

}  // namespace

std::string_view filterOperatorText(FilterOperator op) {
    return kOperatorTexts[static_cast<std::size_t>(op)];
}

FilterLiteral FilterLiteral::make(std::string_view text, bool isQuoted, const ZoneOffset& zone) {
    FilterLiteral literal;
    literal.text = text;
    literal.isQuoted = isQuoted;
    literal.time = readTime(text, zone);
    literal.zone = zone;
    if (!literal.time) {
        readZonedClockTime(literal);
    }
    literal.pattern = TextPattern(text, !isQuoted);
    literal.word = SearchedWord(text);
    const std::size_t unitBegin = text.find_last_of(kDecimalDigits) + 1;
    const auto unit = std::ranges::find_if(
        kUnits, [&](const UnitRow& row) { return equalIgnoringCase(row.name, text.substr(unitBegin)); });
    const auto number = ExactNumber::parse(text.substr(0, unitBegin));
    if (isQuoted || unit == kUnits.end() || !number) {
        return literal;
    }
    literal.unit = unit->unit;
    literal.exact = number->scaled(unit->factor, unit->exponent);
    literal.number = literal.exact->nearestDouble();
    literal.integer = literal.exact->toInt64();
    return literal;
}

std::string writtenValue(const FilterValue& value) {
    if (const auto* text = std::get_if<std::string_view>(&value.value)) {
        return std::string(*text);
    }
    if (const auto* whole = std::get_if<std::int64_t>(&value.value)) {
        return std::to_string(*whole);
    }
    if (const auto* real = std::get_if<double>(&value.value)) {
        return fmt::format("{}", *real);
    }
    if (const auto* decimal = std::get_if<FilterValue::Decimal>(&value.value)) {
        return std::string(decimal->text);
    }
    if (const auto* flag = std::get_if<bool>(&value.value)) {
        return fmt::format("{}", *flag);
    }
    if (std::holds_alternative<std::nullptr_t>(value.value)) {
        return "null";
    }
    return {};
}

FilterOutcome compareValue(const FilterValue& value, FilterOperator op, const FilterLiteral& literal) {
    if ((value.isInside && op != FilterOperator::Contains) || std::holds_alternative<FilterValue::Array>(value.value) ||
        std::holds_alternative<FilterValue::NoValue>(value.value)) {
        return FilterOutcome::Miss;
    }
    if (std::holds_alternative<FilterValue::Unreadable>(value.value)) {
        return FilterOutcome::Unknown;
    }
    if (op == FilterOperator::Contains) {
        return matchIf(hasWord(value, literal.word));
    }
    if (const ValueOrder order = valueOrder(value, op, literal)) {
        return matchIf(inRelation(op, *order));
    }
    return FilterOutcome::Unknown;
}

std::string incomparableReason(const FilterValue& value, const FilterLiteral& literal) {
    if (const auto* unreadable = std::get_if<FilterValue::Unreadable>(&value.value)) {
        return std::string(unreadable->reason);
    }
    if (std::holds_alternative<std::string_view>(value.value)) {
        return fmt::format("its text cannot be compared with {}", literal.text);
    }
    if (literal.time) {
        return fmt::format("{:.40} is not a time in milliseconds since 1970", writtenValue(value));
    }
    return "its exponent is too large";
}

Result<FilterLiteral> literalFor(FilterLiteral literal, FilterKind kind, std::string_view name,
                                 const SchemaRegistry* registry) {
    const bool isName = !literal.number || literal.unit != FilterLiteral::Unit::None;
    const std::string expected(filterKindSays(kind));
    switch (kind) {
        case FilterKind::Text:
            return literal;
        case FilterKind::Flag:
            if (!equalIgnoringCase(literal.text, "true") && !equalIgnoringCase(literal.text, "false")) {
                return invalid(name, literal.text, expected, {});
            }
            return literal;
        case FilterKind::Api:
        case FilterKind::ErrorCode:
            if (!isName && !literal.integer) {
                return invalid(name, literal.text, expected, {});
            }
            if (isName && registry != nullptr) {
                const auto number = kind == FilterKind::Api ? apiKeyOf(literal, name, *registry)
                                                            : errorCodeOf(literal, name, *registry);
                if (!number) {
                    return std::unexpected(number.error());
                }
                literal.integer = *number;
                literal.number = static_cast<double>(*number);
                literal.unit = FilterLiteral::Unit::None;
            }
            return literal;
        case FilterKind::Time:
            if (!literal.time && (isName || !literal.integer)) {
                return invalid(name, literal.text, expected, {});
            }
            if (literal.integer && looksLikeEpochSeconds(*literal.integer)) {
                return invalid(name, literal.text,
                               "a time in milliseconds. If it is in seconds, write " + literal.text + "000", {});
            }
            return literal;
        case FilterKind::Integer:
        case FilterKind::Duration:
        case FilterKind::Size:
            break;
    }
    if (!literal.number || !hasPlausibleUnit(literal, kind)) {
        return invalid(name, literal.text, expected, {});
    }
    return literal;
}

}  // namespace brokerscope
