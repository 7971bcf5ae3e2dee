#pragma once

#include <string>
#include <string_view>

namespace brokerscope {

// Any bytes as XML character data or an attribute value in double quotes. Invalid UTF-8 and the characters that XML 1.0
// lacks (controls, U+FFFE, U+FFFF) become U+FFFD.
std::string escapedXml(std::string_view text);

}  // namespace brokerscope
