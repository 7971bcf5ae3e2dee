#pragma once

#include <cstdint>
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

// A view into `text`, also if it is empty, without these characters at its ends.
std::string_view trimmed(std::string_view text, std::string_view characters = " \t\f\r\n");

enum class EmptyParts : std::uint8_t { Skip, Keep };
// Views of the parts between any of the separators.
std::vector<std::string_view> split(std::string_view text, std::string_view separators,
                                    EmptyParts empty = EmptyParts::Skip);
// The items of a list that a person wrote: copies of the trimmed parts, without the empty ones.
std::vector<std::string> splitList(std::string_view text, std::string_view separators);

}  // namespace brokerscope
