#pragma once

#include "core/base/written_time.h"
#include "core/text_logs/detail/log_entry.h"
#include "core/text_logs/detail/log_wrapper.h"

namespace brokerscope {

// Turns the lines of one file into entries. Not thread safe.
class LogParser {
public:
    // Its processes are numbered from `firstProcess`.
    LogParser(std::string file, std::uint32_t firstProcess, std::int64_t nowMs)
        : m_file(std::move(file)), m_firstProcess(firstProcess), m_nowMs(nowMs) {}

    void addLine(std::string_view line, std::uint64_t number);

    std::size_t entryCount() const { return m_entries.size(); }
    std::uint64_t usedLines() const { return m_usedLines; }
    std::uint32_t endProcess() const { return m_firstProcess + static_cast<std::uint32_t>(m_processes.size()); }

    // Oldest first. A line without a time has that of the entry before; if none has one, the times are 0.
    std::vector<LogEntry> finish(const ZoneOffset& zone);

private:
    void addRecord(std::string_view line, const std::shared_ptr<const LogPlace>& place);
    void addMatch(const LogMatch& match, const std::optional<LogTime>& time, const std::string& origin,
                  const std::shared_ptr<const LogPlace>& line);
    bool continuePrevious(LogEntry& entry) const;

    std::string m_file;
    std::uint32_t m_firstProcess;
    std::int64_t m_nowMs;
    std::map<std::pair<std::string, bool>, std::uint32_t> m_processes;  // by origin, and whether it is a broker
    std::vector<LogEntry> m_entries;
    std::string m_previousLine;  // its start
    std::uint64_t m_usedLines = 0;
};

// Calls `found` for each statement in the line, with the text before it.
void findStatements(const UnwrappedLine& line,
                    const std::function<void(const LogMatch& match, std::string_view prefix)>& found);

}  // namespace brokerscope
