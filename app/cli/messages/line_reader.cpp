#include "app/cli/messages/line_reader.h"

#include <algorithm>
#include <istream>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kRead = 65536;
constexpr std::string_view kCarriageReturnWarning =
    R"(a carriage return (CR) without a line feed does not end a line. If it should, convert the input with tr '\r' '\n')";

// Waits no longer than for the end of a line. Empty at the end of the input.
std::string nextInputChunk(std::istream& in) {
    std::string chunk;
    for (char byte = 0; byte != '\n' && chunk.size() < kRead && in.get(byte);) {
        chunk += byte;
        // Only a shortcut: a stream need not report what it has buffered, and libc++'s std::cin never does.
        if (const auto buffered = std::min<std::streamsize>(in.rdbuf()->in_avail(), kRead); buffered > 0) {
            const std::size_t size = chunk.size();
            chunk.resize(size + static_cast<std::size_t>(buffered));
            chunk.resize(size + static_cast<std::size_t>(in.read(chunk.data() + size, buffered).gcount()));
            break;
        }
    }
    return chunk;
}

}  // namespace

// A single byte is not enough: nextInputChunk() would wait for the one behind it.
bool hasInput(std::istream& in) {
    return in.rdbuf()->in_avail() > 1;
}

LineReader::LineReader(std::istream& in, std::uint64_t limit, std::function<void()> beforeWaiting)
    : m_in(in), m_limit(limit), m_beforeWaiting(std::move(beforeWaiting)) {}

bool LineReader::fill() {
    m_buffer.erase(0, m_at);
    m_searched -= m_at;
    m_at = 0;
    if (error()) {
        return false;
    }
    m_beforeWaiting();
    const std::string chunk = nextInputChunk(m_in);
    m_buffer += m_decoder.decode(chunk, chunk.empty());
    return !chunk.empty();
}

void LineReader::skipRestOfLine() {
    std::size_t end = std::string::npos;
    while ((end = m_buffer.find('\n', m_at)) == std::string::npos) {
        m_searched = m_at = m_buffer.size();
        if (!fill()) {
            return;
        }
    }
    m_searched = m_at = end + 1;
}

bool LineReader::next(std::string_view& line) {
    if (std::exchange(m_tooLong, false)) {
        skipRestOfLine();
    }
    std::size_t end = std::string::npos;
    bool atEnd = false;
    while ((end = m_buffer.find('\n', m_searched)) == std::string::npos && !atEnd &&
           m_buffer.size() - m_at <= m_limit) {
        m_searched = m_buffer.size();
        atEnd = !fill();
    }
    if (end == std::string::npos) {
        end = m_buffer.size();
        if (end == m_at || error()) {
            return false;
        }
    }
    line = std::string_view(m_buffer).substr(m_at, end - m_at);
    m_tooLong = line.size() > m_limit;
    m_searched = m_at = m_tooLong ? end : std::min(end + 1, m_buffer.size());
    line = line.substr(0, m_limit);
    if (!line.empty() && line.back() == '\r') {
        line.remove_suffix(1);
    }
    m_warning = {};
    if (!m_hasWarned && line.contains('\r')) {
        m_hasWarned = true;
        m_warning = kCarriageReturnWarning;
    }
    return true;
}

}  // namespace brokerscope
