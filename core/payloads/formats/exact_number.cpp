#include "core/payloads/formats/exact_number.h"

#include "core/base/strings/parse_integer.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>
#include <cstdlib>
#include <fmt/format.h>
#include <limits>
#include <type_traits>

namespace brokerscope {

namespace {

// DBL_MAX has 309.
constexpr std::size_t kMaxRealDigits = 310;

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

template <typename Real>
bool readsBackAs(Real real, const std::string& digits) {
    // Programs print all digits, or the shortest that identify the number in its own type or as a double.
    const auto wide = static_cast<double>(real);
    const std::array printed{fmt::format("{}", real), fmt::format("{}", wide), fmt::format("{:.0f}", wide)};
    return std::ranges::any_of(printed, [&digits](const std::string& text) {
        const auto number = ExactNumber::parse(text);
        return number && number->unscaled(0, kMaxRealDigits) == digits;
    });
}

template <typename Real>
std::optional<Real> nearestReal(std::string_view text) {
    if (text == "NaN") {
        return std::numeric_limits<Real>::quiet_NaN();
    }
    if (text == "Infinity" || text == "-Infinity") {
        return text == "Infinity" ? std::numeric_limits<Real>::infinity() : -std::numeric_limits<Real>::infinity();
    }
    const auto number = ExactNumber::parse(text);
    if (!number) {
        return std::nullopt;
    }
    // Without a point, the text means the same in every locale. A float is rounded once, not by way of a double.
    const std::string digits = number->unscaled(number->scale(), text.size()).value_or("");
    const std::string plain = fmt::format("{}0{}e{}", number->isNegative() ? "-" : "", digits, -number->scale());
    Real real = 0;
    if constexpr (std::is_same_v<Real, float>) {
        real = std::strtof(plain.c_str(), nullptr);
    } else {
        real = std::strtod(plain.c_str(), nullptr);
    }
    if (!std::isfinite(real) || (real == 0 && !digits.empty())) {
        return std::nullopt;
    }
    const auto whole =
        text.find_first_of("eE") == std::string_view::npos ? number->unscaled(0, kMaxRealDigits) : std::nullopt;
    return !whole || readsBackAs(real, *whole) ? std::optional(real) : std::nullopt;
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

std::optional<std::uint64_t> realBits(std::string_view text, std::size_t size) {
    if (size == sizeof(float)) {
        const auto real = nearestReal<float>(text);
        return real ? std::optional<std::uint64_t>(std::bit_cast<std::uint32_t>(*real)) : std::nullopt;
    }
    const auto real = nearestReal<double>(text);
    return real ? std::optional(std::bit_cast<std::uint64_t>(*real)) : std::nullopt;
}

std::string numberText(const JsonValue& value) {
    if (const auto* integer = value.as<std::int64_t>()) {
        return std::to_string(*integer);
    }
    return value.as<JsonBigInteger>() != nullptr ? value.as<JsonBigInteger>()->digits : std::string();
}

std::string mismatchText(std::string_view expected, const JsonValue& found, bool takesNumbers) {
    if (const auto* text = found.as<std::string>()) {
        return fmt::format(R"(expected {:.200}, found "{:.60}")", expected, *text);
    }
    const std::string number = numberText(found);
    if (number.empty()) {
        return fmt::format("expected {:.200}, found {}", expected, found.kindName());
    }
    return fmt::format("expected {:.200}, found {:.60}{}", expected, number,
                       takesNumbers ? ", which that type cannot hold exactly" : "");
}

}  // namespace brokerscope
