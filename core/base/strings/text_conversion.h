#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// A text file as UTF-8 without a byte order mark. It may be UTF-16 with such a mark; other invalid UTF-8 is ISO-8859-1.
std::string configTextAsUtf8(std::string_view bytes);

// Conversions for Java's strings. Invalid input gives U+FFFD.
std::string utf8OfUtf16(std::u16string_view text);
std::u16string utf16OfUtf8(std::string_view text);

std::string_view trimBlanks(std::string_view text);
// The trimmed parts between any of the separators, without the empty ones.
std::vector<std::string> splitList(std::string_view text, std::string_view separators);

}  // namespace brokerscope
