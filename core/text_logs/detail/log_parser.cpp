#include "core/text_logs/detail/log_parser.h"

#include "core/base/utf8.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxReasonBytes = 200;
constexpr std::size_t kMaxTimePrefixBytes = 64;

// Scala's and Java's ways to print an optional value, and librdkafka's remark on the leader.
std::string_view plainLogValue(const LogCapture& capture) {
    std::string_view text = capture.text;
    if (capture.field == LogField::Instance) {
        text = text.starts_with("Some(") && text.ends_with(')') ? text.substr(5, text.size() - 6) : text;
        return text == "None" || text == "null" || text == "NULL" || text == "(null)" ? std::string_view() : text;
    }
    return capture.field == LogField::Leader   ? text.substr(0, text.find(" (me)"))
           : capture.field == LogField::Reason ? text.substr(0, kMaxReasonBytes)
                                               : text;
}

// "HashSet(a, b)", "[a, b]" or "a, b".
std::vector<std::string> listedMembers(std::string_view list) {
    list.remove_prefix(list.find_first_of("([") + 1);
    list = list.substr(0, list.find_first_of(")]"));
    std::vector<std::string> members;
    for (std::size_t at = 0; (at = list.find_first_not_of(", ")) != std::string_view::npos;) {
        members.emplace_back(list.substr(at, list.find(',', at) - at));
        list.remove_prefix(at + members.back().size());
    }
    return members;
}

// By the majority of steps, since files may be concatenated in any order.
bool isNewestFirst(const std::vector<LogEntry>& entries) {
    std::int64_t balance = 0;
    const LogEntry* previous = nullptr;
    for (const LogEntry& entry : entries) {
        if (entry.timeForm && previous != nullptr && entry.timeMs != previous->timeMs) {
            balance += entry.timeMs < previous->timeMs ? 1 : -1;
        }
        previous = entry.timeForm ? &entry : previous;
    }
    return balance > 0;
}

}  // namespace

void findStatements(const UnwrappedLine& line,
                    const std::function<void(const LogMatch& match, std::string_view prefix)>& found) {
    bool isFound = false;
    for (std::string_view rest = line.message; !rest.empty();) {
        const std::string_view part = rest.substr(0, rest.find_first_of("\r\n"));
        rest.remove_prefix(std::min(rest.size(), part.size() + 1));
        if (const auto match = matchLogStatement(part, false)) {
            found(*match, part.substr(0, match->start));
            isFound = true;
        }
    }
    if (const auto match = isFound ? std::nullopt : matchLogStatement(line.container, true)) {
        found(*match, {});
    }
}

void LogParser::addLine(std::string_view line, std::uint64_t number) {
    if (findLogAnchor(line) != std::string_view::npos) {
        const std::size_t before = m_entries.size();
        const auto place =
            std::make_shared<const LogPlace>(LogPlace{m_file, number, std::hash<std::string_view>()(line)});
        // A whole JSON array may be in one line.
        const bool isJson = line.starts_with("[{") || line.starts_with('{');
        const std::string_view separator = line.find("},{\"") != std::string_view::npos ? "},{\"" : "}, {\"";
        for (std::string_view rest = line; !rest.empty();) {
            const std::string_view record = rest.substr(0, isJson ? rest.find(separator, 1) : rest.size());
            addRecord(record, place);
            rest.remove_prefix(record.size());
        }
        m_usedLines += m_entries.size() > before ? 1 : 0;
    }
    m_previousLine = line.substr(0, kMaxTimePrefixBytes);
}

void LogParser::addRecord(std::string_view line, const std::shared_ptr<const LogPlace>& place) {
    const UnwrappedLine parts = unwrapLogLine(line);
    std::optional<LogTime> outer;
    for (const std::string& envelope : parts.envelopes) {
        outer = completedLogTime(outer, findLogTime(envelope, m_nowMs));
    }
    const std::string origin = logOrigin(line);
    findStatements(parts, [&](const LogMatch& match, std::string_view prefix) {
        // Names may hold a timestamp too.
        auto time = completedLogTime(
            findLogTime(prefix.substr(0, std::min(prefix.find("clientId="), prefix.find("[Group"))), m_nowMs), outer);
        // An unquoted column or a layout may have it at the end, and java.util.logging in the line before.
        const std::string_view end = line.substr(line.size() - std::min(line.size(), kMaxTimePrefixBytes));
        time = time ? time : findLogTime(end.substr(std::min(end.find_first_of(",;\t"), end.size())), m_nowMs);
        addMatch(match, time ? time : findLogTime(m_previousLine, m_nowMs), origin, place);
    });
}

bool LogParser::continuePrevious(LogEntry& entry) const {
    const LogEntry* previous = m_entries.empty() ? nullptr : &m_entries.back();
    if (previous == nullptr || previous->fact != LogFact::Context ||
        previous->statement->writer != entry.statement->writer ||
        entry.line->number - previous->line->number > entry.statement->follows) {
        return false;
    }
    entry.group = previous->group;
    entry.process = previous->process;
    entry.timeMs = previous->timeMs;
    entry.timeForm = previous->timeForm;
    entry.fields = previous->fields;
    return true;
}

void LogParser::addMatch(const LogMatch& match, const std::optional<LogTime>& time, const std::string& origin,
                         const std::shared_ptr<const LogPlace>& line) {
    const LogStatement& statement = *match.statement;
    LogEntry entry;
    entry.statement = &statement;
    entry.line = line;
    entry.fact = statement.fact;
    entry.process = m_processes.try_emplace({origin, statement.writer->isBroker}, endProcess()).first->second;
    if (time) {
        entry.timeMs = time->ms;
        entry.timeForm = time->form;
    }
    if (statement.follows > 0 && !continuePrevious(entry)) {
        return;
    }
    std::vector<std::string> members;
    for (const LogCapture& capture : match.captures) {
        const std::string value = displayUtf8(asBytes(plainLogValue(capture)));
        if (capture.field == LogField::Members) {
            members = listedMembers(value);
        } else {
            entry.fill(capture.field, value);
        }
    }
    entry.type = groupTypeByName(entry.text(LogField::Type)).value_or(statement.type);
    entry.reason = statement.reason == GroupReason::Left ? leaveReason(entry.text(LogField::Reason)) : statement.reason;
    for (std::string& member : members) {
        m_entries.emplace_back(entry).member = std::move(member);
    }
    if (members.empty()) {
        m_entries.push_back(std::move(entry));
    }
}

std::vector<LogEntry> LogParser::finish(const ZoneOffset& zone) {
    if (isNewestFirst(m_entries)) {
        std::ranges::reverse(m_entries);
    }
    std::map<std::uint32_t, std::int64_t> latestClocks;
    for (LogEntry& entry : m_entries) {
        if (entry.timeForm == LogTime::Form::Clock) {
            std::int64_t& latestMs =
                latestClocks.try_emplace(entry.process, m_nowMs / kLogDayMs * kLogDayMs + entry.timeMs).first->second;
            entry.timeMs += (latestMs - entry.timeMs + kLogDayMs * 23 / 24) / kLogDayMs * kLogDayMs;
            latestMs = entry.timeMs;
        }
        if (zone && entry.timeForm && entry.timeForm != LogTime::Form::Complete) {
            entry.timeMs -= zone(entry.timeMs - zone(entry.timeMs));
        }
    }
    auto dated = std::ranges::find_if(m_entries, [](const LogEntry& entry) { return entry.timeForm.has_value(); });
    for (auto entry = m_entries.begin(); dated != m_entries.end() && entry != m_entries.end(); ++entry) {
        dated = entry->timeForm ? entry : dated;
        entry->timeMs = dated->timeMs;
        entry->timeForm = dated->timeForm;
    }
    return std::move(m_entries);
}

}  // namespace brokerscope
