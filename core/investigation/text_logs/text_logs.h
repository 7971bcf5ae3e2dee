#pragma once

#include "core/base/files/byte_source.h"
#include "core/base/strings/written_time.h"
#include "core/groups/events/group_event.h"
#include "core/groups/lag/recorded_offsets.h"
#include "core/investigation/findings/finding_tallies.h"

#include <deque>
#include <functional>
#include <set>
#include <span>

namespace brokerscope {

enum class ErrorInterest : std::uint8_t;
struct DescribeTable;
struct LogEntry;
struct ObservedGroup;
struct ParsedLog;

struct TextLogOptions {
    ZoneOffset zone = {};  // of times without one; empty: UTC
    std::string zoneName = "UTC";
    std::int64_t nowMs = 0;  // gives the date or year to times without one; 0: the system clock
    // The user asks about this very text: its errors need not mention Kafka, and routine ones are explained too.
    bool isAboutKafka = false;
};

// What was read of one log, and what was assumed about it.
struct TextLogReport {
    std::string file;
    std::uint64_t lines = 0;
    std::uint64_t usedLines = 0;
    std::vector<std::string> notes = {};
    bool assumesZone = false;
    std::uint64_t unknownLines = 0;      // warnings, errors and lines about members that were not understood
    bool isUnrelated = false;            // it has nothing of use, but another log has
    bool hasStandaloneConsumer = false;  // one that reads without a group

    std::string toString() const;  // "155 lines, 130 used; times read as UTC"
};

// A problem that lines state by themselves.
struct LoggedProblem {
    std::string finding;  // a key of findingKinds()
    FindingSubject subject = {};
    std::vector<std::pair<std::int64_t, EventEvidence>> lines = {};  // its occurrences, with their times
    Occurrence latest = {};                                          // the texts of the last one
};

// Whether its start is text with timestamps, log levels, statements about groups or known errors.
bool isTextLog(const ByteSource& source);
// Whether its first MiB has a statement about a group.
bool hasGroupStatements(const ByteSource& source);
// The same for a known error.
bool hasKnownErrors(const ByteSource& source);

// Group events from the text logs of brokers and clients (docs/reference/inputs.md). Only matched lines stay in memory.
// Not thread safe.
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

    // Notes in the report of the latest file that another reader takes its requests.
    void noteRequests();

    // Call once, after the last read(). The events are in order, on the clock of `others`, and leave out what those
    // show better. `others`: the events of all other sources, in order. `groups`: those that are wanted; empty: all.
    std::deque<GroupEvent> takeEvents(std::span<const GroupEvent> others = {},
                                      const std::set<std::string>& groups = {});

    // In the order of reading; complete after takeEvents().
    const std::vector<TextLogReport>& reports() const { return m_reports; }
    // These two after takeEvents(). The offsets are those of tables from kafka-consumer-groups.
    std::vector<LoggedProblem> takeProblems();
    std::vector<TimedOffsets> takeOffsets();

private:
    void addNote(const LogEntry& entry, const std::string& note);
    void addReport(const std::string& file, std::uint64_t lines, const ParsedLog& log);
    void assignClocks(const std::string& file, ParsedLog& log);
    void alignTimes(const std::map<std::string, ObservedGroup>& observed);
    void collectProblems();
    void addTables(std::deque<GroupEvent>& events, const std::map<std::string, ObservedGroup>& observed,
                   const std::set<std::string>& groups);

    TextLogOptions m_options;
    std::vector<LogEntry> m_entries;
    std::vector<LoggedProblem> m_problems;
    std::vector<TextLogReport> m_reports;
    std::vector<std::size_t> m_reportOfProcess;
    std::map<std::string, std::uint32_t> m_clocks;  // by writer
    std::vector<ErrorInterest> m_interests;         // by process
    std::vector<DescribeTable> m_tables;
    std::vector<TimedOffsets> m_offsets;
};

}  // namespace brokerscope
