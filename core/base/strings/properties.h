#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

struct Property {
    std::string key;
    std::string value;
    std::size_t line = 0;      // of the key, from 1
    std::size_t position = 0;  // of the first byte of that line
    // From 0, in that line with its continuation lines joined.
    std::size_t keyColumn = 0;
    std::size_t valueColumn = 0;  // not set for Librdkafka
};

enum class PropertySyntax : std::uint8_t {
    Java,           // java.util.Properties: "=", ":" or a blank separates; backslash escapes and continuation lines
    JavaUntrimmed,  // the same, but blanks at the ends of a value stay, as outside of Kafka's configurations
    Librdkafka      // kcat -F: "=" separates, and a backslash is an ordinary character
};

// The entries of a UTF-8 text in their order, repeated keys included. "#" and "!" begin comment lines, and blanks
// around keys and values are dropped. Every text has a reading, so there are no errors. Reading stops at the
// first entry beyond `maxCount`, which is included.
std::vector<Property> parseProperties(std::string_view text, PropertySyntax syntax, std::size_t maxCount = SIZE_MAX);

}  // namespace brokerscope
