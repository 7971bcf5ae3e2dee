#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// `code` is at most U+10FFFF, and no surrogate.
std::string utf8OfCodePoint(char32_t code);
// Appends it as UTF-8, up to the first lone surrogate. False: there is one.
bool appendUtf16(std::string& out, std::u16string_view units);
// Ends with U+FFFD at a lone surrogate.
std::string utf8OfUtf16(std::u16string_view units);
// As Java holds the string. Each invalid byte gives U+FFFD.
std::u16string utf16OfUtf8(std::string_view text);

std::string_view trimBlanks(std::string_view text);
// The trimmed parts between any of the separators, without the empty ones.
std::vector<std::string> splitList(std::string_view text, std::string_view separators);

}  // namespace brokerscope
