#include "core/payloads/formats/number_encoding.h"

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
