#pragma once

#include <string>
#include <string_view>

namespace brokerscope {

// Appends a JSON string with quotes. Control characters, quote and backslash are escaped, and each byte that is not
// valid UTF-8 becomes U+FFFD.
void appendJsonString(std::string& out, std::string_view text);

// Appends the shortest digits that give the same double again. JSON has no NaN and infinities: "NaN", "Infinity" and
// "-Infinity" stand as strings, as Kafka's converters print them.
void appendJsonNumber(std::string& out, double value);

}  // namespace brokerscope
