#include "core/base/strings/exact_number.h"

#include "core/base/strings/parse_integer.h"

#include <cstdlib>
#include <fmt/format.h>
#include <limits>
#include <ranges>
#include <utility>

namespace brokerscope {
namespace {

bool isDigitString(std::string_view text) {
    return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos;
}

// True: it was a minus.
bool removeSign(std::string_view& text) {
    const bool isNegative = text.starts_with('-');
    if (isNegative || text.starts_with('+')) {
        text.remove_prefix(1);
    }
    return isNegative;
}

}  // namespace

std::optional<ExactNumber> ExactNumber::parse(std::string_view text) {
    ExactNumber number;
    number.m_isNegative = removeSign(text);
    if (const std::size_t mark = text.find_first_of("eE"); mark != std::string_view::npos) {
        std::string_view digits = text.substr(mark + 1);
        const bool isNegative = removeSign(digits);
        const auto exponent = parseDigits<std::int32_t>(digits);
        if (!exponent) {
            return std::nullopt;
        }
        number.m_exponent = isNegative ? -*exponent : *exponent;
        text = text.substr(0, mark);
    }
    number.m_digits = text;
    if (const std::size_t point = text.find('.'); point != std::string_view::npos) {
        number.m_digits.erase(point, 1);
        number.m_exponent -= static_cast<std::int64_t>(number.m_digits.size() - point);
    }
    if (!isDigitString(number.m_digits)) {
        return std::nullopt;
    }
    number.m_digits.erase(0, number.m_digits.find_first_not_of('0'));
    return number;
}

bool ExactNumber::isWhole() const {
    return m_exponent >= 0 || unscaled(0, m_digits.size()).has_value();
}

std::optional<std::string> ExactNumber::unscaled(std::int64_t scale, std::size_t maxDigits) const {
    if (m_digits.empty()) {
        return m_digits;
    }
    const std::int64_t size = std::ssize(m_digits) + m_exponent + scale;
    const auto significant = static_cast<std::int64_t>(m_digits.find_last_not_of('0') + 1);
    if (size < significant || std::cmp_greater(size, maxDigits)) {
        return std::nullopt;
    }
    std::string digits = m_digits;
    digits.resize(static_cast<std::size_t>(size), '0');
    return digits;
}

std::optional<std::uint64_t> ExactNumber::magnitude() const {
    const auto digits = unscaled(0, std::numeric_limits<std::uint64_t>::digits10 + 1);
    if (!digits) {
        return std::nullopt;
    }
    if (digits->empty()) {
        return 0;
    }
    return parseInteger<std::uint64_t>(*digits);
}

std::optional<std::int64_t> ExactNumber::toInt64() const {
    const auto value = magnitude();
    if (!value || *value > std::uint64_t{INT64_MAX} + (m_isNegative ? 1U : 0U)) {
        return std::nullopt;
    }
    return static_cast<std::int64_t>(m_isNegative ? 0 - *value : *value);
}

std::optional<std::uint64_t> ExactNumber::toUint64() const {
    return m_isNegative && !m_digits.empty() ? std::nullopt : magnitude();
}

// Without a point, the text means the same in every locale.
double ExactNumber::nearestDouble() const {
    const double size = std::strtod(fmt::format("0{}e{}", m_digits, m_exponent).c_str(), nullptr);
    if (m_isNegative) {
        return -size;
    }
    return size;
}

ExactNumber ExactNumber::scaled(std::uint32_t factor, int exponent) const {
    constexpr std::uint64_t kBase = 10;
    ExactNumber result = *this;
    result.m_exponent += exponent;
    std::uint64_t carry = 0;
    for (char& digit : result.m_digits | std::views::reverse) {
        carry += static_cast<std::uint64_t>(digit - '0') * factor;
        digit = static_cast<char>('0' + (carry % kBase));
        carry /= kBase;
    }
    if (carry > 0) {
        result.m_digits.insert(0, std::to_string(carry));
    }
    return result;
}

std::strong_ordering ExactNumber::compare(const ExactNumber& other) const {
    const auto sign = [](const ExactNumber& number) {
        return static_cast<int>(!number.m_digits.empty()) * (1 - (2 * static_cast<int>(number.m_isNegative)));
    };
    // The place of the first digit, then the digits without trailing zeros.
    const auto size = [](const ExactNumber& number) {
        const std::string_view digits = number.m_digits;
        return std::pair(std::ssize(digits) + number.m_exponent, digits.substr(0, digits.find_last_not_of('0') + 1));
    };
    if (sign(*this) != sign(other) || m_digits.empty()) {
        return sign(*this) <=> sign(other);
    }
    if (m_isNegative) {
        return size(other) <=> size(*this);
    }
    return size(*this) <=> size(other);
}

}  // namespace brokerscope
