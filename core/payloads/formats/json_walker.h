#pragma once

#include "core/payloads/formats/payload_walk.h"

namespace brokerscope {

// OfRecords also has what producers write although RFC 8259 does not allow it: a byte order mark, and NaN, Infinity and
// -Infinity. Those three become strings, with a warning.
enum class JsonDialect : std::uint8_t { Standard, OfRecords };

// Reads one JSON value and the white space around it. Numbers stay as they are written.
bool walkJson(PayloadWalk& walk, JsonDialect dialect = JsonDialect::Standard);

// Without a byte order mark, and without white space at its ends.
std::string_view trimmedJson(std::string_view text);

// The content of a JSON string; any other value unchanged.
std::string unquotedJson(std::string_view json);

}  // namespace brokerscope
