#pragma once

#include "core/base/limits.h"
#include "core/base/notation/notation_reading.h"

namespace brokerscope {

// Every way to read a text as bytes, the most usual first; at least one, and no two with the same bytes. The text may
// have CRLF, Markdown fences, titles and log prefixes. Any thread. Errors: those of decodeText(); InvalidValue with the
// line, element or byte; InvalidHex; HexOddDigits; LimitExceeded (frame).
Result<NotationReadings> readNotation(std::string_view text, const Limits& limits);

// The same for the content of a file, which may also be the bytes themselves: that reading is always the last.
// Errors: those of readNotation(), for a text of a known notation with a fault in it.
Result<NotationReadings> readNotationOrBinary(std::string_view content, const Limits& limits);

}  // namespace brokerscope
