#pragma once

#include "core/value/json_reader_document.h"

#include <optional>

namespace brokerscope {

// A decimal number with all the digits of its text. Its conversions return nothing rather than another value.
class ExactNumber {
public:
    //   number = [ "-" | "+" ] digits with at most one "." [ ( "e" | "E" ) [ "-" | "+" ] digits ]
    static std::optional<ExactNumber> parse(std::string_view text);

    bool isNegative() const { return m_isNegative; }
    std::int64_t scale() const { return -m_exponent; }  // the digits after the point, as written
    bool isWhole() const;
    // The digits of its magnitude times 10^scale, without leading zeros. Nothing: that has a fraction, or more digits.
    std::optional<std::string> unscaled(std::int64_t scale, std::size_t maxDigits) const;

    std::optional<std::int64_t> toInt64() const;
    std::optional<std::uint64_t> toUint64() const;

private:
    std::optional<std::uint64_t> magnitude() const;

    bool m_isNegative = false;
    std::string m_digits;  // without leading zeros; empty for 0
    std::int64_t m_exponent = 0;
};

// The bits of the IEEE 754 number of `size` 4 or 8 that is nearest to a number's text, or of "NaN", "Infinity" and
// "-Infinity". Nothing where it would become infinite or 0, and for a whole number without an exponent that would be
// read back as another.
std::optional<std::uint64_t> realBits(std::string_view text, std::size_t size);

// Of a number from an exact parseJson(); empty for any other value.
std::string numberText(const JsonValue& value);
// "expected TYPE, found VALUE". `takesNumbers`: so a number was refused for its digits, and the text says that.
std::string mismatchText(std::string_view expected, const JsonValue& found, bool takesNumbers);

}  // namespace brokerscope
