#pragma once

#include <cstddef>
#include <string_view>

namespace brokerscope {

// The cells that UTF-8 text takes in a terminal: two for CJK characters and emoji, none for combining marks. An emoji
// sequence counts as one emoji, as current terminals draw it.
std::size_t terminalWidth(std::string_view text);

}  // namespace brokerscope
