#pragma once

#include "core/base/error.h"
#include "core/base/strings/exact_number.h"
#include "core/base/strings/word_search.h"
#include "core/base/strings/written_time.h"
#include "core/value/filter/filter_value.h"
#include "core/value/filter/filter_vocabulary.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace brokerscope {

enum class FilterOperator : std::uint8_t { Equal, NotEqual, Less, LessOrEqual, Greater, GreaterOrEqual, Contains };
std::string_view filterOperatorText(FilterOperator op);  // ":", "!=" …

// A value as written in a filter, with every reading that it has. Which one counts is decided by what it is compared
// with.
//   number   = ExactNumber::parse() [ unit ]
//   time     = readTime()
//   unit     = us | ms | s | m | h (a duration; its number is in ms) | B kB MB GB KiB MiB GiB (a size, in bytes)
struct FilterLiteral {
    enum class Unit : std::uint8_t { None, Duration, Size };

    std::string text;
    bool isQuoted = false;                // then it is no number, and "*" is a star
    std::optional<ExactNumber> exact;     // with its unit applied
    std::optional<double> number;         // the nearest to that
    std::optional<std::int64_t> integer;  // where it is one
    Unit unit = Unit::None;
    std::optional<WrittenTime> time;  // quoted too, since it may have a blank
    ZoneOffset zone = {};             // of times that name none, here and in values
    bool hasOwnZone = false;          // a time of day such as 10:41+01:00: `zone` is not that of values
    TextPattern pattern;
    SearchedWord word;

    static FilterLiteral make(std::string_view text, bool isQuoted, const ZoneOffset& zone = {});
};

// As a filter would write it, without its label. Empty for what has no value of its own.
std::string writtenValue(const FilterValue& value);

// Whether `value` stands in relation `op` to the literal, by "How values compare" in docs/reference/languages.md.
FilterOutcome compareValue(const FilterValue& value, FilterOperator op, const FilterLiteral& literal);
// Why that gave Unknown. It quotes no text, which may be a secret.
std::string incomparableReason(const FilterValue& value, const FilterLiteral& literal);

// The literal read as a value of a column: APIs by name or key become keys, error codes numbers.
// Errors: InvalidValue {name, text, what was expected}, without a place.
Result<FilterLiteral> literalFor(FilterLiteral literal, FilterKind kind, std::string_view name,
                                 const SchemaRegistry* registry);

}  // namespace brokerscope
