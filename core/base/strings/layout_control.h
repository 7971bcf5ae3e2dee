#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace brokerscope {

// A character that changes the direction of the text behind it (Unicode's Bidi_Control), or a line or paragraph
// separator. Printed as it is, it lets a peer's text read as another.
struct LayoutControl {
    std::uint32_t codePoint = 0;
    std::size_t size = 0;  // bytes in UTF-8

    // Each starts with one of these bytes.
    static constexpr unsigned char kArabicLead = 0xd8;
    static constexpr unsigned char kPunctuationLead = 0xe2;
};

// The one that valid UTF-8 starts with.
constexpr std::optional<LayoutControl> layoutControlAt(std::string_view utf8) {
    constexpr std::uint32_t kArabicLetterMark = 0x061c;
    if (utf8.size() >= 2 && static_cast<unsigned char>(utf8[0]) == LayoutControl::kArabicLead && utf8[1] == '\x9c') {
        return LayoutControl{kArabicLetterMark, 2};
    }
    if (utf8.size() < 3 || static_cast<unsigned char>(utf8[0]) != LayoutControl::kPunctuationLead) {
        return std::nullopt;
    }
    const auto code = static_cast<std::uint32_t>(0x2000 | (utf8[1] & 0x3f) << 6 | (utf8[2] & 0x3f));
    const bool isMark = code == 0x200e || code == 0x200f;
    const bool isSeparatorOrOverride = code >= 0x2028 && code <= 0x202e;
    const bool isIsolate = code >= 0x2066 && code <= 0x2069;
    if (isMark || isSeparatorOrOverride || isIsolate) {
        return LayoutControl{code, 3};
    }
    return std::nullopt;
}

}  // namespace brokerscope
