#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace brokerscope {

// The value of a key as structured loggers write it: "key":"value", key=value or key: 'value'. Quotes are removed, and
// a list or an object comes whole. Returns a view of `text`; empty: the key is absent.
std::string_view keyedValue(std::string_view text, std::string_view key);

// The closing quote of the string that opens at `quote`; the end of the text if there is none.
std::size_t quotedEnd(std::string_view text, std::size_t quote);

// A letter, a digit or an underscore.
bool isLogWordCharacter(char c);
std::string_view withoutIndent(std::string_view text);

}  // namespace brokerscope
