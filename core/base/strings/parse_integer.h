#pragma once

#include <charconv>
#include <concepts>
#include <optional>
#include <string_view>

namespace brokerscope {

inline constexpr int kOctalBase = 8;
inline constexpr int kDecimalBase = 10;
inline constexpr int kHexBase = 16;

// The functions here read digits of `base`, after a minus sign if the type is signed. They accept no plus sign, blank
// or prefix such as 0x, and no number that the type cannot hold.

// Removes the integer at the start of `text`. Without one, `text` stays as it is.
template <std::integral Integer>
std::optional<Integer> takeInteger(std::string_view& text, int base = kDecimalBase) {
    Integer number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number, base);
    if (error != std::errc()) {
        return std::nullopt;
    }
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
    return number;
}

// The integer at the start of `text`, whatever follows it.
template <std::integral Integer>
std::optional<Integer> leadingInteger(std::string_view text, int base = kDecimalBase) {
    return takeInteger<Integer>(text, base);
}

// The integer that is the whole of `text`.
template <std::integral Integer>
std::optional<Integer> parseInteger(std::string_view text, int base = kDecimalBase) {
    const std::optional<Integer> number = takeInteger<Integer>(text, base);
    if (!text.empty()) {
        return std::nullopt;
    }
    return number;
}

// The same without a minus sign.
template <std::integral Integer>
std::optional<Integer> parseDigits(std::string_view text) {
    if (text.starts_with('-')) {
        return std::nullopt;
    }
    return parseInteger<Integer>(text);
}

// Whether `text` is a decimal integer of any size.
inline bool isIntegerText(std::string_view text) {
    if (text.starts_with('-')) {
        text.remove_prefix(1);
    }
    return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos;
}

}  // namespace brokerscope
