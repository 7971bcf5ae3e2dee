#include "core/text_logs/text_logs.h"

#include "core/base/utc_time.h"
#include "core/groups/undated_time.h"
#include "core/text_logs/detail/client_attribution.h"
#include "core/text_logs/detail/clock_alignment.h"
#include "core/text_logs/detail/group_log_events.h"
#include "core/text_logs/detail/log_lines.h"
#include "core/text_logs/detail/log_parser.h"
#include "core/text_logs/detail/member_matching.h"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::uint64_t kLogHeadBytes = std::uint64_t{1} << 20U;
constexpr std::size_t kMaxLogNotes = 8;
constexpr const char* kNoGroupEvents =
    "no group events. Use the log of the group's coordinator, with kafka.coordinator.group (4.x: "
    "org.apache.kafka.coordinator.group) at INFO; for Java clients set org.apache.kafka.clients.consumer to INFO, and "
    "for librdkafka debug=cgrp";

bool isGroupStatement(std::string_view line) {
    bool isFound = false;
    if (findLogAnchor(line) != std::string_view::npos) {
        findStatements(unwrapLogLine(line), [&isFound](const LogMatch& match, std::string_view) {
            isFound = isFound || match.statement->fact != LogFact::Context;
        });
    }
    return isFound;
}

bool looksLikeLogLine(std::string_view line) {
    const std::string_view start = line.substr(0, 200);
    if (std::ranges::any_of(start, [](char c) { return c > 0 && c < ' ' && c != '\t'; })) {
        return false;
    }
    const auto time = findLogTime(start, 0);
    bool isLog = time && (time->form != LogTime::Form::Complete || start.find(':') != std::string_view::npos);
    for (const std::string_view level : {"INFO ", "WARN ", "DEBUG "}) {
        isLog = isLog || start.find(level) != std::string_view::npos;
    }
    return isLog || isGroupStatement(line);
}

bool startsWithLine(const ByteSource& source, bool (*fits)(std::string_view)) {
    bool isFound = false;
    const std::uint64_t end = source.skipHole(0) + kLogHeadBytes;
    const auto check = [&](std::string_view line, std::uint64_t) {
        isFound = fits(line);
        return !isFound;
    };
    return readLogLines(source, {check, [end](std::uint64_t read) { return read < end; }}) && isFound;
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

LoggedProblem problemOfEntry(const LogEntry& entry) {
    const std::string& reason = entry.text(LogField::Reason);
    return {.finding = entry.statement->finding,
            .timeMs = entry.timeMs,
            .clientId = entry.text(LogField::Client),
            .group = entry.group,
            .topic = entry.text(LogField::Topic),
            .detail = reason.substr(0, reason.find_last_not_of(". ") + 1),
            .evidence = entry.evidence(),
            .broker = entry.number(LogField::Broker)};
}

}  // namespace

std::string TextLogReport::toString() const {
    std::string text = fmt::format("{} {}, {} used", lines, lines == 1 ? "line" : "lines", usedLines);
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

TextLogs::TextLogs(TextLogOptions options) : m_options(std::move(options)) {
    if (m_options.nowMs == 0) {
        m_options.nowMs = std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds(1);
    }
}

TextLogs::~TextLogs() = default;

Result<void> TextLogs::read(const std::string& file, const ByteSource& source,
                            const std::function<bool(std::uint64_t)>& progress) {
    LogParser parser(file, static_cast<std::uint32_t>(m_reportOfProcess.size()), m_options.nowMs);
    const auto counts = readLogLines(source, {[&](std::string_view line, std::uint64_t number) {
                                                  parser.addLine(line, number);
                                                  return m_entries.size() + parser.entryCount() < kMaxEntries;
                                              },
                                              progress});
    std::vector<LogEntry> entries = parser.finish(m_options.zone);
    attributeClientEntries(entries);
    m_reportOfProcess.resize(parser.endProcess(), m_reports.size());
    TextLogReport& report = m_reports.emplace_back(TextLogReport{file, counts ? counts->lines : 0, parser.usedLines()});
    if (counts && counts->overlong + counts->binary > 0) {
        report.notes.push_back(
            fmt::format("skipped {} over 1 MiB and {} with binary data", counts->overlong, counts->binary));
    }
    if (std::ranges::all_of(entries, [](const LogEntry& entry) {
            return entry.isOneOf({LogFact::Context, LogFact::PartitionAdded, LogFact::Started, LogFact::Finding});
        })) {
        report.notes.emplace_back(kNoGroupEvents);
    }
    m_entries.insert(m_entries.end(), std::make_move_iterator(entries.begin()), std::make_move_iterator(entries.end()));
    if (counts && m_entries.size() >= kMaxEntries) {
        return failure(
            MessageId::FileUnreadable,
            {file,
             fmt::format("stopped at line {}: the logs have over {} lines about groups, and only those read so far "
                         "are used. Filter them by group or time",
                         counts->lines, kMaxEntries)});
    }
    return counts.map([](const LogLineCounts&) {});
}

void TextLogs::addNote(const LogEntry& entry, const std::string& note) {
    std::vector<std::string>& notes = m_reports[m_reportOfProcess[entry.process]].notes;
    if (!note.empty() && notes.size() < kMaxLogNotes && std::ranges::count(notes, note) == 0) {
        notes.push_back(note);
    }
}

std::deque<GroupEvent> TextLogs::takeEvents(std::span<const GroupEvent> others, const std::set<std::string>& groups) {
    const ObservedGroups observed = observedGroups(others);
    auto shifts = alignClocks(m_entries, observed);
    std::set<std::string> dated;
    for (const LogEntry& entry : m_entries) {
        if (const auto shift =
                entry.fact != LogFact::Context ? shifts.extract(entry.process) : decltype(shifts)::node_type()) {
            addNote(entry, clockNote(entry, shift.mapped(), m_options.zoneName));
            m_reports[m_reportOfProcess[entry.process]].assumesZone |=
                entry.timeForm && entry.timeForm != LogTime::Form::Complete;
        }
        if (entry.fact == LogFact::Finding) {
            m_problems.push_back(problemOfEntry(entry));
        } else if (!isUndated(entry.timeMs)) {
            dated.insert(entry.group);
        }
    }
    std::ranges::stable_sort(m_problems, {}, &LoggedProblem::timeMs);
    std::erase_if(m_entries, [](const LogEntry& entry) { return entry.fact == LogFact::Finding; });
    std::erase_if(m_entries, [&](const LogEntry& entry) {
        const bool hasNoPlace = isUndated(entry.timeMs) && !entry.group.empty() &&
                                (dated.contains(entry.group) || observed.contains(entry.group));
        addNote(entry,
                hasNoPlace ? "left out: it shares no step with the dated sources of its group. Open it alone" : "");
        return hasNoPlace;
    });
    std::ranges::stable_sort(m_entries, {}, &LogEntry::timeMs);
    matchUnnamedMembers(m_entries, observed);
    for (const LogEntry& entry : m_entries) {
        if (entry.group.empty() &&
            entry.isOneOf({LogFact::PollTimeout, LogFact::Departure, LogFact::Refused, LogFact::CommitFailed})) {
            addNote(entry, "some lines name no group, and match no single member: add the coordinator's log in the "
                           "right zone, or for librdkafka set debug=cgrp");
        }
    }
    return groupLogEvents(std::move(m_entries), observed, groups);
}

std::vector<LoggedProblem> TextLogs::takeProblems() {
    return std::exchange(m_problems, {});
}

}  // namespace brokerscope
