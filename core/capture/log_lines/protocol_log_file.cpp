#include "core/capture/log_lines/protocol_log_file.h"
#include "core/capture/log_lines/log_dates.h"

#include "core/capture/log_lines/json_record_splitter.h"
#include "core/capture/log_lines/log_lines.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::uint64_t kProtocolChunkBytes = 262'144;
constexpr std::uint64_t kProtocolHeadBytes = 2'097'152;
constexpr std::uint64_t kProtocolSampleBytes = 65'536;
constexpr std::uint64_t kProtocolSamples = 32;
constexpr std::uint64_t kMaxWholeLogBytes = 268'435'456;
constexpr std::int64_t kMaxLoggedTimeMs = 4'102'444'800'000;  // the year 2100; times are kept in ns

bool listsRequests(std::string_view sample) {
    if (!mentionsRequests(sample)) {
        return false;
    }
    bool isFound = false;
    const auto check = [&isFound](std::string_view line, std::uint64_t) {
        isFound = mentionsRequests(line) && findProtocolStatement(line, 0);
        return !isFound;
    };
    splitLogLines(sample, {check, {}});
    return isFound;
}

// It cannot be cut at line ends.
bool isJsonDocument(std::string_view head) {
    const bool hasRecordPerLine = head.starts_with("{\"") && head.find("\n{\"") != std::string_view::npos;
    return !hasRecordPerLine && JsonRecordSplitter::isNeededFor(head);
}

bool isNewestFirst(const std::deque<ProtocolLogEntry>& entries) {
    std::size_t forward = 0;
    std::size_t backward = 0;
    for (std::size_t i = 1; i < entries.size(); ++i) {
        forward += entries[i].timeMs > entries[i - 1].timeMs ? 1 : 0;
        backward += entries[i].timeMs < entries[i - 1].timeMs ? 1 : 0;
    }
    return backward > 2 * forward;
}

}  // namespace

bool isProtocolLog(const ByteSource& source) {
    constexpr std::uint64_t kTextProbeBytes = 256;
    const auto textAt = [&source](TextDecoder& decoder, std::uint64_t offset, std::uint64_t length) {
        return std::string(decoder.decode(asText(source.bytes(offset, length).value_or(ByteBuffer())), false));
    };
    TextDecoder started;
    const std::string first = textAt(started, 0, kTextProbeBytes);
    // The records of a segment may hold log lines.
    if (first.find('\0') != std::string::npos) {
        return false;
    }
    if (TextDecoder decoder; listsRequests(textAt(decoder, 0, kProtocolHeadBytes))) {
        return true;
    }
    // The level is often raised while a program runs.
    const std::uint64_t size = source.size().value_or(0);
    const std::uint64_t step = std::max(kProtocolSampleBytes, size / kProtocolSamples);
    for (std::uint64_t end = size; end > kProtocolHeadBytes; end -= std::min(end, step)) {
        const std::uint64_t evenOffset = (end - kProtocolSampleBytes) / 2 * 2;
        if (TextDecoder decoder = started; listsRequests(textAt(decoder, evenOffset, kProtocolSampleBytes))) {
            return true;
        }
    }
    return false;
}

// Returns the number of bytes read.
Result<std::size_t> ProtocolLogFile::readText(std::uint64_t length, bool mayGrow) {
    if (const auto& error = m_decoder.error()) {
        return std::unexpected(*error);
    }
    return m_source->bytes(m_position, length).transform([&](const ByteBuffer& chunk) {
        m_position += chunk.size();
        m_text += m_decoder.decode(asText(chunk), chunk.size() < length && !mayGrow);
        return chunk.size();
    });
}

Result<bool> ProtocolLogFile::readChunk(bool mayGrow) {
    const bool isFirst = m_position == 0;
    auto count = readText(kProtocolChunkBytes, mayGrow);
    const bool isDocument = isFirst && count && isJsonDocument(m_text);
    if (isDocument) {
        const std::uint64_t size = m_source->size().value_or(kMaxWholeLogBytes);
        if (size > kMaxWholeLogBytes) {
            return failure(MessageId::Other, {"a protocol log of this size must have one JSON record per line"});
        }
        count = readText(size, mayGrow);
    }
    if (!count) {
        return std::unexpected(count.error());
    }
    // An error of the decoder is returned by the next call, after the entries before it.
    const bool isAtEnd = (isDocument || *count < kProtocolChunkBytes) && !m_decoder.error();
    const bool isComplete = isAtEnd && (!mayGrow || m_text.ends_with('\n'));
    splitLines(!isComplete && m_text.size() <= 4 * kMaxLogLineBytes);
    if (!m_isOrderKnown && m_entries.size() > 1) {
        m_isOrderKnown = true;
        m_isReversing = isNewestFirst(m_entries);
    }
    if (m_isReversing && m_position > kMaxWholeLogBytes) {
        return failure(MessageId::Other, {"a protocol log of this size must be oldest first; reverse it with tac"});
    }
    if (m_isReversing && isAtEnd) {
        std::ranges::reverse(m_entries);
        m_isReversing = false;
    }
    return !isAtEnd;
}

std::optional<ProtocolStatement> ProtocolLogFile::statementIn(std::string_view line) {
    auto statement = findProtocolStatement(line, m_nowMs, m_dateOrder.value_or(DateOrder::Unknown));
    if (m_dateOrder || !statement || !statement->time || !statement->time->needsDateOrder) {
        return statement;
    }
    m_dateOrder = dateOrderOf(*m_source, m_nowMs);
    return findProtocolStatement(line, m_nowMs, *m_dateOrder);
}

// The last line is kept while the next chunk may continue it.
void ProtocolLogFile::splitLines(bool keepsLast) {
    std::uint64_t last = 1;
    std::vector<ProtocolLogEntry> entries;
    const auto addLine = [&](std::string_view line, std::uint64_t number) {
        last = number;
        if (m_lines + number <= kMaxCsvHeaderLine && !m_csv) {
            m_csv = CsvLayout::fromHeader(line);
        }
        if (auto statement = statementIn(m_csv ? m_csv->toJson(line) : line)) {
            entries.push_back({std::move(*statement), m_lines + number, std::hash<std::string_view>()(line)});
        }
        return true;
    };
    const LogLineCounts counts = splitLogLines(m_text, {addLine, {}});
    m_hasOverlongLines = m_hasOverlongLines || counts.overlong > 0;
    for (ProtocolLogEntry& entry : entries) {
        if (!keepsLast || entry.line < m_lines + last) {
            entry.timeMs = entry.statement.time ? completedTimeMs(*entry.statement.time) : 0;
            m_entries.push_back(std::move(entry));
        }
    }
    dropLines(keepsLast ? last - 1 : counts.lines);
}

void ProtocolLogFile::dropLines(std::uint64_t count) {
    std::size_t end = 0;
    for (; count > 0; --count) {
        const std::size_t lineEnd = m_text.find('\n', end);
        if (lineEnd == std::string_view::npos) {
            m_text.clear();
            return;
        }
        end = lineEnd + 1;
        ++m_lines;
    }
    m_text.erase(0, end);
}

std::int64_t ProtocolLogFile::completedTimeMs(const LogTime& time) {
    std::int64_t ms = time.ms;
    if (time.form == LogTime::Form::Clock) {
        // Today at first, and then on the day that is nearest to the previous line.
        const std::int64_t previous = m_lastClockMs.value_or(m_nowMs / kLogDayMs * kLogDayMs + ms);
        ms += (previous - ms + kLogDayMs / 2) / kLogDayMs * kLogDayMs;
        m_lastClockMs = ms;
    }
    if (m_zone && time.form != LogTime::Form::Complete) {
        ms = utcOfLocalTime(ms, m_zone, m_isReversing ? 0 : m_lastZonedMs);
        m_lastZonedMs = ms;
    }
    m_timeForm = time.form;
    return ms > 0 && ms < kMaxLoggedTimeMs ? ms : 0;
}

ProtocolLogEntry ProtocolLogFile::takeEntry() {
    ProtocolLogEntry entry = std::move(m_entries.front());
    m_entries.pop_front();
    return entry;
}

}  // namespace brokerscope
