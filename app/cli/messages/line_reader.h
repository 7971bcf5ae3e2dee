#pragma once

#include "core/base/files/text_decoder.h"

#include <cstdint>
#include <functional>
#include <iosfwd>
#include <string>
#include <string_view>

namespace brokerscope {

// Whether a LineReader can read on without waiting.
bool hasInput(std::istream& in);

// Hands out the lines of a text as they arrive. Before it has to wait for more input it calls `beforeWaiting`, so
// that answers to what was already asked are not held back from someone who waits for them.
class LineReader {
public:
    // `in` outlives the reader. A line longer than `limit` bytes is handed out as soon as it passes the limit, cut
    // there, and `isTooLong()` says so. The next call skips its rest.
    LineReader(std::istream& in, std::uint64_t limit, std::function<void()> beforeWaiting);

    // The next line without its line feed (and carriage return); the view holds until the next call. False at the end.
    bool next(std::string_view& line);
    bool isTooLong() const { return m_tooLong; }
    // Of the last line, if it is the first with a carriage return before its end, which may be meant as a line end.
    // Otherwise empty.
    std::string_view warning() const { return m_warning; }
    // Once next() is false: why the rest of the input is no text.
    const std::optional<Error>& error() const { return m_decoder.error(); }

private:
    bool fill();
    void skipRestOfLine();

    std::istream& m_in;
    std::uint64_t m_limit;
    std::function<void()> m_beforeWaiting;
    TextDecoder m_decoder;
    std::string m_buffer;
    std::size_t m_at = 0;        // first byte that was not handed out
    std::size_t m_searched = 0;  // up to here there is no line feed
    bool m_tooLong = false;
    std::string_view m_warning;
    bool m_hasWarned = false;
};

}  // namespace brokerscope
