#include "core/investigation/text_logs/text_logs.h"

#include "core/base/strings/counted.h"
#include "core/base/strings/rounded_duration.h"
#include "core/base/strings/utc_time.h"
#include "core/capture/log_lines/log_lines.h"
#include "core/groups/events/undated_time.h"
#include "core/investigation/text_logs/client_attribution.h"
#include "core/investigation/text_logs/clock_alignment.h"
#include "core/investigation/text_logs/group_log_events.h"
#include "core/investigation/text_logs/log_order.h"
#include "core/investigation/text_logs/log_parser.h"
#include "core/investigation/text_logs/logged_absences.h"
#include "core/investigation/text_logs/logged_problems.h"
#include "core/investigation/text_logs/member_matching.h"
#include "core/investigation/text_logs/unlogged_members.h"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::uint64_t kLogHeadBytes = std::uint64_t{1} << 20U;
constexpr std::size_t kMaxLogNotes = 8;
constexpr std::uint64_t kMaxExcerptRecords = 20;
constexpr const char* kNoGroupEvents =
    "no group events and no known errors. For a group's timeline, use the log of its coordinator, with "
    "kafka.coordinator.group (4.x: "
    "org.apache.kafka.coordinator.group) at INFO; for Java clients set org.apache.kafka.clients.consumer to INFO, and "
    "for librdkafka debug=cgrp";

bool isGroupStatement(std::string_view line) {
    bool isFound = false;
    if (findLogAnchor(line) != std::string_view::npos) {
        findStatements(unwrapLogLine(line, findLogAnchor), [&isFound](const LogMatch& match, std::string_view) {
            isFound =
                isFound || (match.statement->fact != LogFact::Context && match.statement->fact != LogFact::Unknown &&
                            match.statement->fact != LogFact::Connected);
        });
    }
    return isFound;
}

bool isKnownError(std::string_view line) {
    return !matchLogErrors(line).empty();
}

bool looksLikeLogLine(std::string_view line) {
    const std::string_view start = line.substr(0, 200);
    if (std::ranges::any_of(start, [](char c) { return c > 0 && c < ' ' && c != '\t' && c != '\n'; })) {
        return false;
    }
    const auto time = findLogTime(start, 0);
    bool isLog = time && (time->form != LogTime::Form::Complete || start.find(':') != std::string_view::npos);
    for (const std::string_view level : {"INFO ", "WARN ", "DEBUG "}) {
        isLog = isLog || start.find(level) != std::string_view::npos;
    }
    return isLog || isGroupStatement(line) || isKnownError(line);
}

bool startsWithLine(const ByteSource& source, bool (*fits)(std::string_view)) {
    bool isFound = false;
    const std::uint64_t end = source.skipHole(0) + kLogHeadBytes;
    const auto check = [&](std::string_view line, std::uint64_t) {
        isFound = fits(line);
        return !isFound;
    };
    std::ignore = readLogLines(source, {check, [end](std::uint64_t read) { return read < end; }});
    return isFound;
}

std::string clockNote(const LogEntry& first, const ClockShift& shift, const std::string& zone) {
    if (!first.timeForm) {
        return isUndated(first.timeMs)
                   ? "no timestamps: only the order is known"
                   : "no timestamps: placed beside the other sources' steps, so its durations are too short";
    }
    std::string note = first.timeForm == LogTime::Form::Complete ? "" : "times read as " + zone;
    note += first.timeForm < LogTime::Form::NoZone ? ", date taken as " + utcTime(first.timeMs).substr(0, 10) : "";
    const std::int64_t ms = shift.zoneMs % kLogDayMs + shift.skewMs;
    if (const std::int64_t size = std::abs(ms); size != 0) {
        note += fmt::format("{} by {}{}:{:02}:{:02}.{:03} to match the other sources",
                            note.empty() ? "times moved" : ", then moved", ms < 0 ? '-' : '+', size / 3'600'000,
                            size / 60'000 % 60, size / 1000 % 60, size % 1000);
    }
    return note;
}

ErrorInterest interestIn(const ParsedLog& log) {
    const auto showsProgress = [](const LogEntry& entry) {
        return entry.isOneOf({LogFact::Joined, LogFact::Synced, LogFact::Stable, LogFact::Epoch, LogFact::MemberEpoch});
    };
    if (log.hasStandaloneConsumer || std::ranges::any_of(log.entries, showsProgress)) {
        return ErrorInterest::Lasting;
    }
    return log.records <= kMaxExcerptRecords ? ErrorInterest::Any : ErrorInterest::Brief;
}

bool hasContent(const LogEntry& entry) {
    const bool isOfOtherSoftware = entry.statement == &unrecognizedStatement() && entry.isInferred;
    return !isOfOtherSoftware &&
           !entry.isOneOf({LogFact::Context, LogFact::Started, LogFact::Unknown, LogFact::Connected, LogFact::Serving,
                           LogFact::ControllerStarted, LogFact::ControllerElected});
}

}  // namespace

std::string TextLogReport::toString() const {
    std::string text = fmt::format("{}, {} used", counted(lines, "line"), usedLines);
    for (const std::string& note : notes) {
        text += "; " + note;
    }
    return text;
}

bool isTextLog(const ByteSource& source) {
    return startsWithLine(source, looksLikeLogLine);
}

bool hasGroupStatements(const ByteSource& source) {
    return startsWithLine(source, isGroupStatement);
}

bool hasKnownErrors(const ByteSource& source) {
    return startsWithLine(source, isKnownError);
}

TextLogs::TextLogs(TextLogOptions options) : m_options(std::move(options)) {
    if (m_options.nowMs == 0) {
        m_options.nowMs = std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds(1);
    }
}

TextLogs::~TextLogs() = default;

Result<void> TextLogs::read(const std::string& file, const ByteSource& source,
                            const std::function<bool(std::uint64_t)>& progress) {
    LogParser parser(file, source, static_cast<std::uint32_t>(m_reportOfProcess.size()), m_options);
    const auto counts = readLogLines(source, {[&](std::string_view line, std::uint64_t number) {
                                                  parser.addLine(line, number);
                                                  return m_entries.size() + parser.entryCount() < kMaxEntries &&
                                                         !parser.hasTooManyRows();
                                              },
                                              progress});
    ParsedLog log = parser.finish();
    attributeClientEntries(log.entries);
    assignClocks(file, log);
    addReport(file, counts ? counts->lines : 0, log);
    if (counts && counts->overlong + counts->binary > 0) {
        m_reports.back().notes.push_back(
            fmt::format("skipped {} over 1 MiB and {} with binary data", counts->overlong, counts->binary));
    }
    m_entries.insert(m_entries.end(), std::make_move_iterator(log.entries.begin()),
                     std::make_move_iterator(log.entries.end()));
    std::ranges::move(log.tables, std::back_inserter(m_tables));
    if (!counts && counts.error().id != MessageId::FileUnreadable && counts.error().id != MessageId::FileShrank) {
        return failure(MessageId::FileUnreadable, {file, counts.error().text()});
    }
    if (counts && parser.hasTooManyRows()) {
        return failure(MessageId::FileUnreadable,
                       {file, fmt::format("only the first {} rows of its tables are used. Filter them by group",
                                          DescribeTableReader::kMaxRows)});
    }
    if (counts && m_entries.size() >= kMaxEntries) {
        return failure(
            MessageId::FileUnreadable,
            {file,
             fmt::format(
                 "stopped at line {}: the logs have over {} lines about groups or errors, and only those read so far "
                 "are used. Filter them by group or time",
                 counts->lines, kMaxEntries)});
    }
    return counts.transform([](const LogLineCounts&) {});
}

void TextLogs::noteRequests() {
    if (!m_reports.empty()) {
        m_reports.back().isUnrelated = false;
        m_reports.back().notes.emplace_back("its requests are read as traffic, and not counted here");
    }
}

void TextLogs::assignClocks(const std::string& file, ParsedLog& log) {
    const std::size_t firstProcess = m_reportOfProcess.size();
    const auto originOf = [&](const LogEntry& entry) -> const std::string& {
        return log.origins[entry.process - firstProcess];
    };
    // Errors do not show who wrote them. They are a broker's unless their origin has a client's lines too.
    std::set<std::string_view> brokers;
    std::set<std::string_view> clients;
    for (const LogEntry& entry : log.entries) {
        if (entry.fact != LogFact::Error && hasContent(entry)) {
            (entry.isOfBroker() ? brokers : clients).insert(originOf(entry));
        }
    }
    std::map<std::uint32_t, std::uint32_t> clocks;  // by process
    for (LogEntry& entry : log.entries) {
        const auto [clock, isNew] = clocks.try_emplace(entry.process);
        if (isNew) {
            const std::string& origin = originOf(entry);
            const bool isSecondWriter = !entry.isOfBroker() && brokers.contains(origin) && clients.contains(origin);
            const bool isDated = entry.timeForm > LogTime::Form::Clock;
            const std::string writer =
                fmt::format("{}\n{}\n{} {}", isDated ? rotationStem(file) : std::to_string(firstProcess), origin,
                            isSecondWriter, entry.timeForm == LogTime::Form::Complete);
            clock->second = m_clocks.try_emplace(writer, static_cast<std::uint32_t>(m_clocks.size())).first->second;
        }
        entry.clock = clock->second;
    }
}

void TextLogs::addReport(const std::string& file, std::uint64_t lines, const ParsedLog& log) {
    m_reportOfProcess.resize(m_reportOfProcess.size() + log.origins.size(), m_reports.size());
    m_interests.resize(m_reportOfProcess.size(), m_options.isAboutKafka ? ErrorInterest::Any : interestIn(log));
    TextLogReport& report = m_reports.emplace_back(TextLogReport{file, lines, log.usedLines});
    report.unknownLines = log.unknownLines;
    report.hasStandaloneConsumer = log.hasStandaloneConsumer;
    report.isUnrelated = !log.hasStandaloneConsumer && log.tables.empty() &&
                         std::ranges::count(log.entries, LogFact::Unknown, &LogEntry::fact) == 0 &&
                         std::ranges::none_of(log.entries, hasContent);
    if (log.hasStandaloneConsumer) {
        report.notes.emplace_back("a consumer in it has no group, and so no timeline");
    }
    if (!log.tables.empty()) {
        report.notes.emplace_back("a table of kafka-consumer-groups, read as one moment without a time");
    }
    if (log.dateOrder != DateOrder::Unknown) {
        report.notes.emplace_back(log.dateOrder == DateOrder::DayFirst ? "dates read as day/month"
                                                                       : "dates read as month/day");
    }
    if (const auto first = std::ranges::find(log.entries, &unrecognizedStatement(), &LogEntry::statement);
        first != log.entries.end()) {
        report.notes.push_back(fmt::format("{} not understood, from line {}",
                                           counted(log.unknownLines, "line was", "lines were"), first->line->number));
    }
}

void TextLogs::addNote(const LogEntry& entry, const std::string& note) {
    std::vector<std::string>& notes = m_reports[m_reportOfProcess[entry.process]].notes;
    if (!note.empty() && notes.size() < kMaxLogNotes && std::ranges::count(notes, note) == 0) {
        notes.push_back(note);
    }
}

void TextLogs::alignTimes(const ObservedGroups& observed) {
    for (const ClockStep& step : followLineOrder(m_entries)) {
        addNote(*step.entry,
                fmt::format("the clock went back at line {}, so times from there are up to {} later than written",
                            step.entry->line->number, roundedDuration(step.addedMs)));
    }
    const auto shifts = alignClocks(m_entries, observed);
    std::set<std::uint32_t> noted;
    for (const LogEntry& entry : m_entries) {
        if (hasContent(entry) && noted.insert(entry.process).second) {
            addNote(entry, clockNote(entry, shifts.at(entry.clock), m_options.zoneName));
            m_reports[m_reportOfProcess[entry.process]].assumesZone |=
                entry.timeForm && entry.timeForm != LogTime::Form::Complete;
        }
    }
    std::ranges::stable_sort(m_entries, {}, &LogEntry::timeMs);
}

void TextLogs::collectProblems() {
    const bool areAllUnrelated = std::ranges::all_of(m_reports, &TextLogReport::isUnrelated);
    std::vector<LoggingProcess> processes;
    for (std::size_t process = 0; process < m_interests.size(); ++process) {
        const TextLogReport& report = m_reports[m_reportOfProcess[process]];
        processes.push_back({m_interests[process], report.lines, report.isUnrelated && !areAllUnrelated});
    }
    m_problems = loggedAbsences(m_entries);
    std::ranges::move(takeLoggedProblems(m_entries, processes), std::back_inserter(m_problems));
    std::erase_if(m_entries, [](const LogEntry& entry) {
        return entry.isOneOf({LogFact::Finding, LogFact::Connected, LogFact::Serving, LogFact::ControllerStarted,
                              LogFact::ControllerElected});
    });
    if (!m_reports.empty() && areAllUnrelated) {
        m_reports.front().isUnrelated = false;
        m_reports.front().notes.emplace_back(kNoGroupEvents);
    }
}

// A table has no time, so it has no place on a timeline that other sources give.
void TextLogs::addTables(std::deque<GroupEvent>& events, const ObservedGroups& observed,
                         const std::set<std::string>& groups) {
    if (m_tables.empty()) {
        return;
    }
    std::set<std::string> shown;
    for (const GroupEvent& event : events) {
        shown.insert(event.group);
    }
    for (const DescribeTable& table : m_tables) {
        m_problems.push_back(table.summary());
        if ((groups.empty() || groups.contains(table.group)) && !observed.contains(table.group) &&
            shown.insert(table.group).second) {
            std::ranges::move(table.events(), std::back_inserter(events));
            m_offsets.push_back(table.offsets());
        }
    }
    std::ranges::sort(events, isBefore);
}

std::deque<GroupEvent> TextLogs::takeEvents(std::span<const GroupEvent> others, const std::set<std::string>& groups) {
    const ObservedGroups observed = observedGroups(others);
    alignTimes(observed);
    collectProblems();
    std::set<std::string> dated;
    for (const LogEntry& entry : m_entries) {
        if (!isUndated(entry.timeMs)) {
            dated.insert(entry.group);
        }
    }
    std::erase_if(m_entries, [&](const LogEntry& entry) {
        const bool hasNoPlace = isUndated(entry.timeMs) && !entry.group.empty() &&
                                (dated.contains(entry.group) || observed.contains(entry.group));
        addNote(entry,
                hasNoPlace ? "left out: it shares no step with the dated sources of its group. Open it alone" : "");
        return hasNoPlace;
    });
    resolveUnloggedMembers(m_entries, observed);
    matchUnnamedMembers(m_entries, observed);
    for (const LogEntry& entry : m_entries) {
        if (entry.group.empty() &&
            entry.isOneOf({LogFact::PollTimeout, LogFact::Departure, LogFact::Refused, LogFact::CommitFailed})) {
            addNote(entry, "some lines name no group, and match no single member: add the coordinator's log in the "
                           "right zone, or for librdkafka set debug=cgrp");
        }
    }
    std::deque<GroupEvent> events = groupLogEvents(std::move(m_entries), observed, groups);
    addTables(events, observed, groups);
    return events;
}

std::vector<TimedOffsets> TextLogs::takeOffsets() {
    return std::exchange(m_offsets, {});
}

std::vector<LoggedProblem> TextLogs::takeProblems() {
    return std::exchange(m_problems, {});
}

}  // namespace brokerscope
