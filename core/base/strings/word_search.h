#pragma once

#include <string_view>

namespace brokerscope {

// Whether `word` is a part of `text`, with A to Z equal to a to z. An empty word is in every text but an empty one.
// The C library's vectorized memchr does the scanning.
bool containsIgnoringCase(std::string_view text, std::string_view word);

}  // namespace brokerscope
