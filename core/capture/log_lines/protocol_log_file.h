#pragma once

#include "core/base/files/byte_source.h"
#include "core/base/files/text_decoder.h"
#include "core/base/strings/written_time.h"
#include "core/capture/log_lines/csv_layout.h"
#include "core/capture/log_lines/protocol_line.h"

#include <deque>

namespace brokerscope {

// Whether it is text that lists requests. Reads samples of at most 4 MiB, so a short passage of a long log may be
// missed.
bool isProtocolLog(const ByteSource& source);

struct ProtocolLogEntry {
    ProtocolStatement statement;
    std::uint64_t line = 0;
    std::uint64_t lineHash = 0;
    std::int64_t timeMs = 0;  // since 1970; 0: unknown
};

// The protocol statements of one log, oldest first. Not thread safe.
class ProtocolLogFile {
public:
    // `zone` and `nowMs` complete the times, as in TextLogOptions.
    ProtocolLogFile(std::shared_ptr<const ByteSource> source, ZoneOffset zone, std::int64_t nowMs)
        : m_source(std::move(source)), m_zone(std::move(zone)), m_nowMs(nowMs) {}

    // Reads one chunk, which may have no entry. False: the file has no more bytes now; if it `mayGrow`, an unfinished
    // last line waits. Errors: FileUnreadable; Other for its encoding, and for a log that is too long to be read whole,
    // if it must be.
    Result<bool> readChunk(bool mayGrow);
    bool hasEntry() const { return !m_entries.empty() && !m_isReversing; }
    // Both need an entry.
    std::int64_t nextTimeMs() const { return m_entries.front().timeMs; }
    ProtocolLogEntry takeEntry();

    std::uint64_t bytesRead() const { return m_position; }
    bool hasOverlongLines() const { return m_hasOverlongLines; }
    std::optional<LogTime::Form> timeForm() const { return m_timeForm; }  // of the latest entry with a time

private:
    Result<std::size_t> readText(std::uint64_t length, bool mayGrow);
    void splitLines(bool keepsLast);
    std::optional<ProtocolStatement> statementIn(std::string_view line);
    void dropLines(std::uint64_t count);
    std::int64_t completedTimeMs(const LogTime& time);

    std::shared_ptr<const ByteSource> m_source;
    ZoneOffset m_zone;
    std::int64_t m_nowMs;
    std::uint64_t m_position = 0;
    TextDecoder m_decoder;
    std::string m_text;         // read, but not split into lines yet
    std::uint64_t m_lines = 0;  // before m_text
    bool m_hasOverlongLines = false;
    std::deque<ProtocolLogEntry> m_entries;
    std::optional<LogTime::Form> m_timeForm;
    std::optional<std::int64_t> m_lastClockMs;  // of times without a date
    std::int64_t m_lastZonedMs = 0;
    std::optional<DateOrder> m_dateOrder;  // once it was needed
    std::optional<CsvLayout> m_csv;
    bool m_isOrderKnown = false;
    bool m_isReversing = false;  // the file is newest first, and not read to its end yet
};

}  // namespace brokerscope
