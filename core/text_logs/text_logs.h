#pragma once

#include "core/base/byte_source.h"
#include "core/base/written_time.h"
#include "core/groups/group_event.h"

#include <deque>
#include <functional>
#include <set>
#include <span>

namespace brokerscope {

struct LogEntry;

struct TextLogOptions {
    ZoneOffset zone = {};  // of times without one; empty: UTC
    std::string zoneName = "UTC";
    std::int64_t nowMs = 0;  // gives the date or year to times without one; 0: the system clock
};

// What was read of one log, and what was assumed about it.
struct TextLogReport {
    std::string file;
    std::uint64_t lines = 0;
    std::uint64_t usedLines = 0;
    std::vector<std::string> notes = {};
    bool assumesZone = false;

    std::string toString() const;  // "155 lines, 130 used; times read as UTC"
};

// A line that states a problem by itself. What it does not name is empty.
struct LoggedProblem {
    std::string finding;  // a key of findingKinds()
    std::int64_t timeMs = 0;
    std::string clientId;
    std::string group;
    std::string topic;
    std::string detail;
    EventEvidence evidence;
    std::int32_t broker = -1;  // that the line names
};

// Whether its start is text with timestamps, log levels or statements about groups.
bool isTextLog(const ByteSource& source);
// Whether its first MiB has such a statement.
bool hasGroupStatements(const ByteSource& source);

// Group events from the text logs of brokers and clients (docs/logs.md). Only matched lines stay in memory. Not thread
// safe.
class TextLogs {
public:
    static constexpr std::size_t kMaxEntries = 2'000'000;

    explicit TextLogs(TextLogOptions options = {});
    ~TextLogs();
    TextLogs(const TextLogs&) = delete;
    TextLogs& operator=(const TextLogs&) = delete;

    // `file` names it in evidence. `progress` gets the bytes read, and returns false to stop. What was read before an
    // error stays. Errors: FileUnreadable, also beyond kMaxEntries.
    Result<void> read(const std::string& file, const ByteSource& source,
                      const std::function<bool(std::uint64_t)>& progress);

    // Call once, after the last read(). The events are in order, on the clock of `others`, and leave out what those
    // show better. `others`: the events of all other sources, in order. `groups`: those that are wanted; empty: all.
    std::deque<GroupEvent> takeEvents(std::span<const GroupEvent> others = {},
                                      const std::set<std::string>& groups = {});

    // In the order of reading; complete after takeEvents().
    const std::vector<TextLogReport>& reports() const { return m_reports; }
    // In order, after takeEvents().
    std::vector<LoggedProblem> takeProblems();

private:
    void addNote(const LogEntry& entry, const std::string& note);

    TextLogOptions m_options;
    std::vector<LogEntry> m_entries;
    std::vector<LoggedProblem> m_problems;
    std::vector<TextLogReport> m_reports;
    std::vector<std::size_t> m_reportOfProcess;
};

}  // namespace brokerscope
