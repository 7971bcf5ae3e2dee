#pragma once

#include "core/base/error.h"

#include <string>
#include <string_view>

// Text helpers that the tokenisers of this folder share.
namespace brokerscope::notation {

inline constexpr std::string_view kBlanks = " \t\r\n";
inline constexpr std::string_view kEllipsis = "...";
inline constexpr std::string_view kHexDigits = "0123456789abcdefABCDEF";

// `part` is a view into `text`.
std::string_view before(std::string_view text, std::string_view part);
std::string_view after(std::string_view text, std::string_view part);

bool isHexDigits(std::string_view word);  // one or more, and nothing else
bool isAlphanumeric(char character);

// InvalidValue: `place`: "text" is not `expected`.
std::unexpected<Error> invalidAt(std::string place, std::string_view text, std::string expected);
// The note for text around the bytes: ignored "DEBUG sent:".
std::string ignoredNote(std::string_view text);

}  // namespace brokerscope::notation
