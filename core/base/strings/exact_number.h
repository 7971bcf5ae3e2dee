#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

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
    double nearestDouble() const;  // infinite or 0 where it is out of range

    // Times `factor` and times 10^exponent.
    ExactNumber scaled(std::uint32_t factor, int exponent) const;
    std::strong_ordering compare(const ExactNumber& other) const;

private:
    std::optional<std::uint64_t> magnitude() const;

    bool m_isNegative = false;
    std::string m_digits;  // without leading zeros; empty for 0
    std::int64_t m_exponent = 0;
};

}  // namespace brokerscope
