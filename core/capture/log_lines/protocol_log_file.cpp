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

bool listsRequests(const ByteSource& source, std::uint64_t offset, std::uint64_t length, bool isUtf16) {
    ByteBuffer sample = source.bytes(offset, length).value_or(ByteBuffer());
    if (isUtf16) {
        std::erase_if(sample, [](std::uint8_t byte) { return byte == 0 || byte > INT8_MAX; });
    }
    if (!mentionsRequests(asText(sample))) {
        return false;
    }
    bool isFound = false;
    const auto check = [&isFound](std::string_view line, std::uint64_t) {
        isFound = mentionsRequests(line) && findProtocolStatement(line, 0);
        return !isFound;
    };
    return readLogLines(MemoryByteSource(std::move(sample)), {check, [](std::uint64_t) { return true; }}) && isFound;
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
    const ByteBuffer first = source.bytes(0, kTextProbeBytes).value_or(ByteBuffer());
    const bool isUtf16 = asText(first).starts_with("\xff\xfe") || asText(first).starts_with("\xfe\xff");
    // The records of a segment may hold log lines.
    if (!isUtf16 && std::ranges::count(first, 0) > 0) {
        return false;
    }
    if (listsRequests(source, 0, kProtocolHeadBytes, isUtf16)) {
        return true;
    }
    // The level is often raised while a program runs.
    const std::uint64_t size = source.size().value_or(0);
    const std::uint64_t step = std::max(kProtocolSampleBytes, size / kProtocolSamples);
    for (std::uint64_t end = size; end > kProtocolHeadBytes; end -= std::min(end, step)) {
        if (listsRequests(source, end - kProtocolSampleBytes, kProtocolSampleBytes, isUtf16)) {
            return true;
        }
    }
    return false;
}

Result<bool> ProtocolLogFile::readChunk(bool mayGrow) {
    auto chunk = m_source->bytes(m_position, kProtocolChunkBytes);
    const bool isDocument = m_position == 0 && chunk && isJsonDocument(asText(*chunk));
    if (isDocument) {
        const std::uint64_t size = m_source->size().value_or(kMaxWholeLogBytes);
        if (size > kMaxWholeLogBytes) {
            return failure(MessageId::Other, {"a protocol log of this size must have one JSON record per line"});
        }
        chunk = m_source->bytes(0, size);
    }
    if (!chunk) {
        return tl::unexpected(chunk.error());
    }
    m_position += chunk->size();
    m_text.insert(m_text.end(), chunk->begin(), chunk->end());
    const bool isAtEnd = isDocument || chunk->size() < kProtocolChunkBytes;
    const bool isComplete = isAtEnd && (!mayGrow || asText(m_text).ends_with('\n'));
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
    const LogLineCounts counts =
        readLogLines(MemoryByteSource(m_text), {addLine, [](std::uint64_t) { return true; }}).value_or(LogLineCounts());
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
    const std::string_view text = asText(m_text);
    std::size_t end = 0;
    for (; count > 0; --count) {
        const std::size_t lineEnd = text.find('\n', end);
        if (lineEnd == std::string_view::npos) {
            m_text.clear();
            return;
        }
        end = lineEnd + 1;
        ++m_lines;
    }
    const bool isWithinUtf16Unit = end % 2 == 1 && text.substr(end).starts_with('\0');
    m_text.erase(m_text.begin(), m_text.begin() + static_cast<std::ptrdiff_t>(end + (isWithinUtf16Unit ? 1 : 0)));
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
