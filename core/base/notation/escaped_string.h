#pragma once

#include "core/base/notation/notation_reading.h"

namespace brokerscope {

// What differs between the languages that print escaped strings.
struct EscapeDialect {
    bool hasOctal = true;  // else \0 is a whole escape, and \012 three bytes (Rust)
    bool isLatin1 = true;  // a character up to U+00FF is one byte; else it is its UTF-8 bytes
};

// Takes the quoted string at the start of `text` off it. Errors: InvalidValue with the byte.
Result<ByteBuffer> takeQuotedString(std::string_view& text, EscapeDialect dialect = {});

// Reads string literals with escapes (Python, Ruby, Go, Rust, C, strace, JSON), or such a string without quotes (Java's
// Bytes.toString). Several literals are joined. Dialects that give different bytes give one reading each.
// Errors: InvalidValue with the byte.
Result<NotationReadings> readEscapedString(std::string_view text);

}  // namespace brokerscope
