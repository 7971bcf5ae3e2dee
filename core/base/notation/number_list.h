#pragma once

#include "core/base/notation/notation_reading.h"

namespace brokerscope {

// Both read elements that are numbers (decimal, signed, 0x…, bare hex), character literals or strings. Casts, type
// suffixes and comments are skipped. Bare numbers that are valid as decimal and as hex give one reading each.
// Errors: InvalidValue with the element.

// A list in {}, [], (), <<>> or <Buffer >, anywhere in the text. Several lists are joined.
Result<NotationReadings> readEnclosedList(std::string_view text);

// Elements that run to the end of each line, after an optional log prefix; lines without any are titles. A line "*"
// (od) repeats the previous one as often as the frame's size prefix requires.
Result<NotationReadings> readBareList(std::string_view text);

// The text without the comments after lines of bytes, and without the dashes of a YAML list of them.
std::string withoutRemarks(std::string_view text);

}  // namespace brokerscope
