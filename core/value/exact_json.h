#pragma once

#include "core/value/json_reader_document.h"

namespace brokerscope {

// In the result of parseExactJson(): any number but a plain int64, as it is written.
using JsonNumberText = JsonBigInteger;

enum class JsonComments : std::uint8_t { Invalid, Ignored };

// As parseJson(), but no number is rounded to a double.
Result<JsonValue> parseExactJson(std::string_view text, const Limits& limits,
                                 JsonComments comments = JsonComments::Invalid);

}  // namespace brokerscope
