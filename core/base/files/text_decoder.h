#pragma once

#include "core/base/error.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace brokerscope {

inline constexpr std::string_view kUtf8ByteOrderMark = "\xef\xbb\xbf";

// Turns the bytes of a text input into UTF-8: it removes a byte order mark, and converts UTF-16 that has one. Other
// bytes pass unchanged. The text ends at an error, which is invalid UTF-16, UTF-32, or UTF-16 without a mark. Not
// thread safe.
class TextDecoder {
public:
    // Chunks may end anywhere; up to three bytes are held back. The text is valid while `chunk` is, until the next
    // call.
    std::string_view decode(std::string_view chunk, bool isLast);
    const std::optional<Error>& error() const { return m_error; }

private:
    enum class Encoding : std::uint8_t { Undecided, Utf8, Utf16Le, Utf16Be };

    void readByteOrderMark();
    void convertUtf16(bool isLast);

    Encoding m_encoding = Encoding::Undecided;
    std::string m_pending;
    std::string m_text;
    std::optional<Error> m_error;
};

// What becomes of a text that is not valid UTF-8.
enum class NonUtf8 : std::uint8_t {
    Refuse,
    Keep,   // for a parser that reports the line and column itself
    Latin1  // for client configurations, which Java reads as ISO-8859-1
};

// A whole input through a TextDecoder. Errors: Other, which names the cause but not the input.
Result<std::string> decodeText(std::string_view bytes, NonUtf8 nonUtf8);

}  // namespace brokerscope
