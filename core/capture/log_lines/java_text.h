#pragma once

#include "core/value/json_reader_document.h"

#include <optional>

namespace brokerscope {

// The value at the start of `text`, as toString() of the Java client's messages prints it:
//
//   value  = Name "(" fields ")" | "{" fields "}" | "[" value, … "]" | "'" text "'" | "null" | word
//   fields = name "=" value, …
//
// The braces are those of releases up to 2.7. Words become strings, because only a definition knows their types. Java
// escapes nothing, so a text ends at the first quote before another field or the end of its structure.
// Nothing: the value is truncated, nested too deeply or in another form. Linear in time.
std::optional<JsonValue> parseJavaText(std::string_view text);

}  // namespace brokerscope
