#pragma once

#include "core/base/strings/written_time.h"
#include "core/capture/log_lines/csv_layout.h"
#include "core/capture/log_lines/log_wrapper.h"
#include "core/investigation/text_logs/describe_table.h"
#include "core/investigation/text_logs/error_records.h"

#include <array>

namespace brokerscope {

// What one file holds.
struct ParsedLog {
    // Oldest first. A line without a time has that of the entry before; if none has one, the times are 0.
    std::vector<LogEntry> entries;
    std::vector<DescribeTable> tables;
    std::vector<std::string> origins;  // of its processes, in their order
    std::uint64_t records = 0;         // lines with their stack traces
    std::uint64_t usedLines = 0;
    std::uint64_t unknownLines = 0;  // errors, and Kafka's warnings and lines about members that no statement matches
    DateOrder dateOrder = DateOrder::Unknown;  // if it had to be decided
    bool hasStandaloneConsumer = false;
};

// Turns the lines of one file into entries. Borrows the source and the options. Not thread safe.
class LogParser {
public:
    // Its processes are numbered from `firstProcess`.
    LogParser(std::string file, const ByteSource& source, std::uint32_t firstProcess, const TextLogOptions& options)
        : m_file(std::move(file)), m_source(source), m_firstProcess(firstProcess), m_options(options) {}

    void addLine(std::string_view line, std::uint64_t number);
    std::size_t entryCount() const { return m_log.entries.size(); }
    bool hasTooManyRows() const { return m_tables.isOverfull(); }
    ParsedLog finish();

private:
    using Place = std::shared_ptr<const LogPlace>;

    static constexpr std::uint64_t kMaxQuestionBytes = 1'000;  // of a text that someone picked out
    static constexpr std::size_t kStoredHeads = 64;

    bool addStatements(std::string_view line, const UnwrappedLine& parts, const Place& place);
    void addMatch(const LogMatch& match, LogEntry entry);
    bool continuePrevious(LogEntry& entry) const;
    void addErrors(std::string_view line, const UnwrappedLine& parts, const Place& place);
    void endRecord();
    std::int64_t silenceBefore(const LogEntry& start, std::string_view line);
    std::optional<LogTime> timeOf(const UnwrappedLine& parts, std::string_view prefix);
    std::optional<LogTime> findTime(const UnwrappedLine& parts, std::string_view prefix) const;
    std::uint32_t processOf(std::string_view line, bool isBroker);

    std::string m_file;
    const ByteSource& m_source;
    std::uint32_t m_firstProcess;
    const TextLogOptions& m_options;
    bool m_isShort = m_source.size().value_or(UINT64_MAX) <= kMaxQuestionBytes;
    ParsedLog m_log;
    std::map<std::pair<std::string, bool>, std::uint32_t> m_processes;  // by origin, and whether it is a broker
    std::optional<CsvLayout> m_csv;
    DescribeTableReader m_tables;
    bool m_isDateOrderDecided = false;
    std::string m_previousLine;  // its start; empty: it had a statement

    std::array<std::string, kStoredHeads> m_earlierHeads;  // of the latest records, by their number modulo its size

    // Of the open record.
    ErrorRecords m_errors;
    std::string m_head;  // the start of its first line
    Place m_complaint;   // that line, if it needs an explanation and has none yet
    std::string m_complaintText;
    bool m_isInTrace = false;
    bool m_isUsed = false;
};

// Calls `found` for each statement in the line, with the text before it.
void findStatements(const UnwrappedLine& line,
                    const std::function<void(const LogMatch& match, std::string_view prefix)>& found);

}  // namespace brokerscope
