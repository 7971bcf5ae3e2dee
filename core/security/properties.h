#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

struct Property {
    std::string key;
    std::string value;
    std::size_t line = 0;  // of the key, from 1
};

enum class PropertySyntax {
    Java,       // java.util.Properties: "=", ":" or a blank separates; backslash escapes and continuation lines
    Librdkafka  // kcat -F: "=" separates, and a backslash is an ordinary character
};

// The entries of a UTF-8 text in their order, repeated keys included. "#" and "!" begin comment lines, and blanks
// around keys and values are dropped. Every text has a reading, so there are no errors.
std::vector<Property> parseProperties(std::string_view text, PropertySyntax syntax);

}  // namespace brokerscope
