#include "core/investigation/text_logs/log_parser.h"

#include "core/base/strings/utf8.h"
#include "core/capture/log_lines/keyed_values.h"
#include "core/investigation/text_logs/log_order.h"

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxTimePrefixBytes = 64;
constexpr std::size_t kMaxHeadBytes = 512;
constexpr std::size_t kMaxLayoutBytes = 120;              // before a message
constexpr std::uint64_t kMaxUnrecognizedLines = 100'000;  // of one file; further ones are only counted
constexpr std::uint64_t kMaxQuestionRecords = 2;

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

// An unquoted column or a layout may have the time after the message.
std::optional<LogTime> timeInColumn(std::string_view line, std::int64_t nowMs, DateOrder order) {
    for (std::size_t at = line.find_first_of(",;\t"); at != std::string_view::npos;
         at = line.find_first_of(",;\t", at + 1)) {
        const std::string_view rest = line.substr(at + 1);
        const bool isCell = rest.substr(0, 1).find_first_of("0123456789") == 0;
        if (const auto time = isCell || rest.size() < kMaxTimePrefixBytes
                                  ? findLogTime(rest.substr(0, kMaxTimePrefixBytes), nowMs, order)
                                  : std::nullopt) {
            // A number may be an offset or a size.
            return isCell || time->form != LogTime::Form::Complete || rest.find(':') != std::string_view::npos
                       ? time
                       : std::nullopt;
        }
    }
    return std::nullopt;
}

}  // namespace

void findStatements(const UnwrappedLine& line,
                    const std::function<void(const LogMatch& match, std::string_view prefix)>& found) {
    for (std::string_view rest = line.message; !rest.empty();) {
        const std::string_view part = rest.substr(0, rest.find_first_of("\r\n"));
        rest.remove_prefix(std::min(rest.size(), part.size() + 1));
        if (const auto match = matchLogStatement(part, line.container)) {
            found(*match, part.substr(0, match->start));
            // The keys of a record belong to one statement.
            if (!match->statement->writer->keys.empty()) {
                return;
            }
        }
    }
}

void LogParser::addLine(std::string_view line, std::uint64_t number) {
    const auto place = [&] {
        return std::make_shared<const LogPlace>(LogPlace{m_file, number, std::hash<std::string_view>()(line)});
    };
    if (number <= kMaxCsvHeaderLine && !m_csv) {
        m_csv = CsvLayout::fromHeader(line);
    }
    m_isInTrace = !m_errors.startsRecord(line);
    if (!m_isInTrace) {
        endRecord();
        m_earlierHeads.at(m_log.records++ % kStoredHeads).swap(m_head);
        m_head = line.substr(0, kMaxHeadBytes);
        m_complaint = ErrorRecords::isComplaint(line) ? place() : nullptr;
        if (m_complaint != nullptr) {
            m_complaintText = m_csv ? m_csv->toJson(line) : line;
        }
    }
    bool isUsed = m_tables.hasHeader() && m_tables.addRow(line, *place());
    if (!isUsed && findLogAnchor(line) != std::string_view::npos) {
        const std::string record = m_csv ? m_csv->toJson(line) : std::string(line);
        const UnwrappedLine parts = unwrapLogLine(record, findLogAnchor);
        const Place here = place();
        isUsed = addStatements(record, parts, here);
        addErrors(record, parts, here);
    } else if (m_isInTrace) {
        m_errors.addContext(line);
    }
    m_log.usedLines += isUsed ? 1 : 0;
    m_isUsed = m_isUsed || isUsed;
    m_previousLine = line.substr(0, isUsed ? 0 : kMaxTimePrefixBytes);
}

bool LogParser::addStatements(std::string_view line, const UnwrappedLine& parts, const Place& place) {
    const std::size_t before = m_log.entries.size();
    findStatements(parts, [&](const LogMatch& match, std::string_view prefix) {
        const LogStatement& statement = *match.statement;
        if (statement.fact == LogFact::TableHeader) {
            m_tables.setHeader(line);
            return;
        }
        LogEntry entry;
        entry.statement = &statement;
        entry.line = place;
        entry.fact = statement.fact;
        entry.process = processOf(line, statement.writer->isBroker);
        entry.setTime(timeOf(parts, prefix));
        if (entry.isOneOf({LogFact::Refused, LogFact::CommitFailed})) {
            entry.fill(LogField::Error, statement.error.empty() ? loggedError(parts.message).name : statement.error);
        }
        if (entry.fact == LogFact::ControllerStarted) {
            entry.silenceMs = silenceBefore(entry, line);
        }
        if (statement.follows == 0 || continuePrevious(entry)) {
            addMatch(match, std::move(entry));
        }
    });
    if (m_log.entries.size() > before && m_log.entries.back().fact == LogFact::Unknown) {
        m_complaint = place;
        m_complaintText = line;
        return false;
    }
    return m_log.entries.size() > before;
}

// A process writes a few lines before its controller starts.
std::int64_t LogParser::silenceBefore(const LogEntry& start, std::string_view line) {
    constexpr std::int64_t kMaxStartupMs = 15'000;
    const std::string origin = logOrigin(line);
    for (std::size_t back = 1; start.timeForm && back <= std::min<std::uint64_t>(kStoredHeads, m_log.records); ++back) {
        const std::string& head = m_earlierHeads.at((m_log.records - back) % kStoredHeads);
        const auto time = timeOf({head, {}, {}}, std::string_view(head).substr(0, kMaxLayoutBytes));
        if (time && time->form == start.timeForm && start.timeMs - time->ms > kMaxStartupMs &&
            logOrigin(head) == origin) {
            return start.timeMs - time->ms;
        }
    }
    return -1;
}

bool LogParser::continuePrevious(LogEntry& entry) const {
    const LogEntry* previous = m_log.entries.empty() ? nullptr : &m_log.entries.back();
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

void LogParser::addMatch(const LogMatch& match, LogEntry entry) {
    const LogStatement& statement = *match.statement;
    std::vector<std::string> members;
    for (const LogCapture& capture : match.captures) {
        if (capture.field == LogField::Members) {
            members = listedMembers(displayUtf8(asBytes(capture.text)));
        } else {
            entry.fillFrom(capture);
        }
    }
    if (entry.group == kNullGroup && !entry.isOfBroker()) {
        entry.group.clear();
        m_log.hasStandaloneConsumer = m_log.hasStandaloneConsumer || entry.fact == LogFact::Reset;
        entry.fact = entry.fact == LogFact::OutOfRange ? entry.fact : LogFact::Context;
    }
    if (entry.fact == LogFact::Rejoin) {
        entry.fill(LogField::Reason, statement.message);
    }
    entry.type = groupTypeByName(entry.text(LogField::Type)).value_or(statement.type);
    entry.reason = statement.reason == GroupReason::Left ? leaveReason(entry.text(LogField::Reason)) : statement.reason;
    for (std::string& member : members) {
        m_log.entries.emplace_back(entry).member = std::move(member);
    }
    if (members.empty()) {
        m_log.entries.push_back(std::move(entry));
    }
}

void LogParser::addErrors(std::string_view line, const UnwrappedLine& parts, const Place& place) {
    // A coordinator quotes its members' errors as their reasons, and a timeline reports rejected commits.
    if (!m_log.entries.empty() && m_log.entries.back().line == place) {
        const LogEntry& entry = m_log.entries.back();
        if (entry.isOfBroker() ||
            (entry.fact == LogFact::CommitFailed && loggedError(entry.text(LogField::Error)).code != 0)) {
            return;
        }
    }
    LogEntry origin;
    origin.line = place;
    origin.process = processOf(line, false);
    const std::string_view head = m_isInTrace ? m_head : parts.message;
    origin.setTime(timeOf(parts, head.substr(0, std::min(findLogAnchor(head), kMaxLayoutBytes))));
    m_errors.addErrors(parts.message, origin);
    // A wording may reach beyond the quotes that looked like a wrapper.
    m_errors.addErrors(parts.container, origin);
    if (m_errors.hasErrors()) {
        m_errors.addContext(parts.message);
        m_errors.addContext(parts.container);
        m_errors.addContext(m_isInTrace ? m_head : std::string_view());
    }
}

void LogParser::endRecord() {
    const bool wasUsed = std::exchange(m_isUsed, false);
    const bool isQuestion = m_isShort || (m_options.isAboutKafka && m_log.records <= kMaxQuestionRecords);
    if (auto error = m_errors.takeError(isQuestion); error && (isQuestion || !ErrorRecords::isDebugOutput(m_head))) {
        m_log.usedLines += wasUsed ? 0 : 1;
        m_log.entries.push_back(std::move(*error));
        return;
    }
    if (m_complaint == nullptr || wasUsed || ++m_log.unknownLines > kMaxUnrecognizedLines) {
        return;
    }
    LogEntry entry;
    entry.statement = &unrecognizedStatement();
    entry.fact = LogFact::Error;
    entry.line = m_complaint;
    entry.process = processOf(m_complaintText, false);
    entry.setTime(timeOf({m_complaintText, {}, {}}, std::string_view(m_complaintText).substr(0, kMaxLayoutBytes)));
    ErrorRecords::describeUnrecognized(m_complaintText, entry);
    m_log.entries.push_back(std::move(entry));
}

std::optional<LogTime> LogParser::timeOf(const UnwrappedLine& parts, std::string_view prefix) {
    const auto time = findTime(parts, prefix);
    if (!time || !time->needsDateOrder || std::exchange(m_isDateOrderDecided, true)) {
        return time;
    }
    m_log.dateOrder = dateOrderOf(m_source, m_options.nowMs);
    return findTime(parts, prefix);
}

std::optional<LogTime> LogParser::findTime(const UnwrappedLine& parts, std::string_view prefix) const {
    const std::int64_t nowMs = m_options.nowMs;
    const DateOrder order = m_log.dateOrder;
    // Names may hold a timestamp too.
    prefix = prefix.substr(0, std::min(prefix.find("clientId="), prefix.find("[Group")));
    auto time = parts.message.starts_with('{') ? findRecordTime(parts.message, nowMs, order)
                                               : findLogTime(prefix, nowMs, order);
    for (const std::string& envelope : parts.envelopes) {
        time = completedLogTime(time, findRecordTime(envelope, nowMs, order));
    }
    if (!time && !keyedValue(parts.message, "logger").empty()) {
        time = findRecordTime(parts.message, nowMs, order);
    }
    if (!time && !m_isInTrace) {
        time = timeInColumn(parts.message, nowMs, order);
    }
    // java.util.logging has it in the line before.
    return time ? time : findLogTime(m_previousLine, nowMs, order);
}

std::uint32_t LogParser::processOf(std::string_view line, bool isBroker) {
    const auto next = m_firstProcess + static_cast<std::uint32_t>(m_processes.size());
    const auto [process, isNew] = m_processes.try_emplace({logOrigin(line), isBroker}, next);
    if (isNew) {
        m_log.origins.push_back(process->first.first);
    }
    return process->second;
}

ParsedLog LogParser::finish() {
    endRecord();
    completeLogTimes(m_log.entries, m_options.zone, m_options.nowMs);
    m_log.tables = m_tables.takeTables();
    return std::move(m_log);
}

}  // namespace brokerscope
