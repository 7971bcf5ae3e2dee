#pragma once

#include "core/base/strings/exact_number.h"
#include "core/value/json_reader_document.h"

#include <optional>

namespace brokerscope {

// The bits of the IEEE 754 number of `size` 4 or 8 that is nearest to a number's text, or of "NaN", "Infinity" and
// "-Infinity". Nothing where it would become infinite or 0, and for a whole number without an exponent that would be
// read back as another.
std::optional<std::uint64_t> realBits(std::string_view text, std::size_t size);

// Of a number from an exact parseJson(); empty for any other value.
std::string numberText(const JsonValue& value);
// "expected TYPE, found VALUE". `takesNumbers`: so a number was refused for its digits, and the text says that.
std::string mismatchText(std::string_view expected, const JsonValue& found, bool takesNumbers);

}  // namespace brokerscope
