#pragma once

#include <string>
#include <string_view>

namespace brokerscope {

// The position of the next token from `at` on, or the size of the text.
std::size_t nextJsonToken(std::string_view json, std::size_t at);
// The position behind the token at `at`: a string, a number or literal, or one other character. At most the size.
std::size_t endOfJsonToken(std::string_view json, std::size_t at);

// A JSON value with each member and element on a line of its own, `indent` spaces a level; keys stay in their order and
// numbers as they are written. What is no JSON comes back in some form, never an error.
std::string indentedJson(std::string_view json, int indent = 2);
// The same on one line, without blanks between its tokens.
std::string compactJson(std::string_view json);

}  // namespace brokerscope
