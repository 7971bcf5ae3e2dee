#pragma once

#include "core/base/files/byte_source.h"

#include <functional>
#include <string_view>

namespace brokerscope {

inline constexpr std::size_t kMaxLogLineBytes = std::size_t{1} << 20U;

struct LogLineCounts {
    std::uint64_t lines = 0;
    std::uint64_t overlong = 0;
    std::uint64_t binary = 0;  // lines with NUL bytes; the text among them is still read
};

// Both return false to stop.
struct LogLineSinks {
    std::function<bool(std::string_view line, std::uint64_t number)> line;  // valid within the call
    std::function<bool(std::uint64_t bytesRead)> progress;                  // after each chunk
};

// Streams the lines of a text, without their ends and colour codes. Parts of one line come joined, under
// the number of the first: lines split by a container runtime, wrapped at a terminal's width, broken inside a UUID,
// a CSV row with line breaks, a YAML document, or a Node logger's indented fields. The records of a JSON export come
// one by one. Errors: FileUnreadable, and those of TextDecoder.
Result<LogLineCounts> readLogLines(const ByteSource& source, const LogLineSinks& sinks);
// The same for text that is decoded already, without progress.
LogLineCounts splitLogLines(std::string_view text, const LogLineSinks& sinks);

// Without colour codes, and with blanks for the no-break spaces of web pages.
std::string plainLogText(std::string_view text);

}  // namespace brokerscope
