#include "core/investigation/text_logs/error_records.h"
#include "core/investigation/findings/client_libraries.h"
#include <sstream>

#include "core/base/strings/ascii.h"
#include "core/capture/log_lines/keyed_values.h"

#include <algorithm>
#include <array>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxErrorsPerRecord = 100;
constexpr std::size_t kMaxLevelPosition = 120;
// The bare word is also in the names of pods and applications, whatever they fail at.
constexpr auto kKafkaSigns = std::to_array<std::string_view>(
    {"kafka.",    "kafka:",    "kafka ",     "kafka/",         "kafka]", "kafkajs", "kafka-go",
     "rdkafka",   "aiokafka",  "kafkaerror", "kafkaexception", "sarama", "kgo",     "franz",
     "clientid=", "#producer", "#consumer",  ":909",           "o.a.k.", "o.s.k.",  "broker"});
constexpr auto kPortsOfOtherServices = std::to_array<std::string_view>(
    {":80", ":1433", ":1521", ":3306", ":5432", ":5672", ":6379", ":8080", ":8081", ":9042", ":9200", ":27017"});

bool mentionsKafka(std::string_view text) {
    std::string lowered = asciiLowered(text);
    // The application's own code runs on Spring's listener threads.
    constexpr std::string_view kListenerThread = "kafka.kafkalistener";
    if (const std::size_t at = lowered.find(kListenerThread); at != std::string::npos) {
        lowered.erase(at, kListenerThread.size());
    }
    return std::ranges::any_of(kKafkaSigns, [&lowered](auto sign) { return lowered.find(sign) != std::string::npos; });
}

// A generic failure to connect is another service's if it has that service's port, or if a handler or task threw it.
void dropOtherServices(std::vector<LogEntry>& errors) {
    const bool isOfHandler = std::ranges::any_of(
        errors, [](const LogEntry& error) { return error.statement->known->finding.starts_with("PROCESSING_FAILED"); });
    std::erase_if(errors, [isOfHandler](const LogEntry& error) {
        const auto isItsPort = [&error](auto port) { return error.text(LogField::Address).ends_with(port); };
        return error.statement->isGeneric && error.statement->known->isOfConnection &&
               (isOfHandler || std::ranges::any_of(kPortsOfOtherServices, isItsPort));
    });
}

bool containsAnyOf(std::string_view text, std::initializer_list<std::string_view> parts) {
    return std::ranges::any_of(parts, [text](auto part) { return text.find(part) != std::string_view::npos; });
}

// Still escaped. Loki has it after the time, in a list.
std::string_view messageOfRecord(std::string_view record) {
    for (const std::string_view key : {"log", "message", "textPayload", "msg"}) {
        if (const std::string_view message = keyedValue(record, key); !message.empty()) {
            return message;
        }
    }
    constexpr std::string_view kBetweenStrings = R"(",")";
    const std::size_t second = record.find(kBetweenStrings, record.find("[\"1"));
    return second != std::string_view::npos ? record.substr(second + kBetweenStrings.size()) : record;
}

// What a collector puts before every line, those of a stack trace too: Compose's service, kubectl's pod and time, or
// the other fields of a JSON record.
std::string_view withoutCollector(std::string_view line) {
    constexpr std::size_t kDateBytes = 10;
    if (line.starts_with('{') || line.starts_with("[\"")) {
        return messageOfRecord(line);
    }
    if (line.starts_with("[pod/")) {
        line.remove_prefix(line.find(' ') + 1);
    }
    if (line.size() > kDateBytes && line[kDateBytes] == 'T' && line.substr(0, line.find(' ')).ends_with('Z')) {
        line.remove_prefix(line.find(' ') + 1);
        line.remove_prefix(line.starts_with("std") ? std::min(line.size(), std::string_view("stdout F ").size()) : 0);
        return line.starts_with("  ") ? line : withoutIndent(line);  // one blank pads a level
    }
    if (!line.empty() && line[0] >= 'a' && line[0] <= 'z') {
        const std::string_view rest = withoutIndent(line.substr(line.find(' ') + 1));
        return rest.starts_with("| ") ? rest.substr(2) : line;
    }
    return line;
}

// The message of one of Kafka's exceptions for error codes: the broker's own, or else the stock text of the code.
std::string_view exceptionMessage(std::string_view line) {
    constexpr std::string_view kNameEnd = "Exception: ";
    const std::size_t end = line.find(kNameEnd, line.rfind("kafka.common.errors."));
    if (end == std::string_view::npos) {
        return {};
    }
    const std::string_view message = line.substr(end + kNameEnd.size());
    return message.substr(0, std::min({message.find("\\n"), message.find("\",\""), message.find("\"}")}));
}

bool isStackFrame(std::string_view line) {
    line = withoutIndent(withoutCollector(line));
    return line.starts_with("at ") || line.starts_with("File \"") || line.starts_with("raise ");
}

}  // namespace

bool ErrorRecords::startsRecord(std::string_view line) {
    // Kafka's own layout, which most lines have.
    if (line.starts_with("[2")) {
        m_isFirstLine = false;
        m_hasException = false;
        return true;
    }
    line = withoutCollector(line);
    const std::string_view text = withoutIndent(line);
    if (text.empty()) {
        return false;
    }
    const bool isFirst = std::exchange(m_isFirstLine, false);
    if (text[0] == '[' || text[0] == '{' || text[0] == '%' || (text[0] >= '0' && text[0] <= '9')) {
        m_hasException = false;
        return true;
    }
    if (text.starts_with("During handling of") || text.starts_with("The above exception")) {
        m_hasException = false;
        return isFirst;
    }
    if (text.size() < line.size() || text[0] == '\\' || text[0] == '}' || text.starts_with("Caused by") ||
        text.starts_with("Traceback") || text.starts_with("...") || isStackFrame(text)) {
        return isFirst;
    }
    const std::string_view word = text.substr(0, text.find_first_of(": "));
    const bool isException =
        word.find('.') != std::string_view::npos &&
        (word.ends_with("Exception") || word.ends_with("Error") || containsAnyOf(word, {".errors."}));
    return std::exchange(m_hasException, isException) || !isException || isFirst;
}

bool ErrorRecords::isComplaint(std::string_view line) {
    const std::string_view start = line.starts_with('{') ? line : line.substr(0, kMaxLevelPosition);
    if (start.find("INFO") != std::string_view::npos || isDebugOutput(line)) {
        return false;
    }
    return containsAnyOf(start, {"ERROR", "FATAL", "%3|", ":\"error\"", "level=error"}) ||
           (containsAnyOf(start, {"WARN", "%4|", ":\"warn", "level=warn"}) && mentionsKafka(line));
}

void ErrorRecords::describeUnrecognized(std::string_view line, LogEntry& entry) {
    constexpr std::size_t kMaxShapeWords = 8;
    entry.isInferred = !mentionsKafka(line);
    std::string_view text = withoutCollector(line);
    for (const std::string_view layoutEnd :
         {"WARNING ", "WARN ", "ERROR ", "FATAL ", " - ", " : ", "| [thrd:", "]: "}) {
        if (const std::size_t at = text.substr(0, kMaxLevelPosition).find(layoutEnd); at != std::string_view::npos) {
            text = withoutIndent(text.substr(at + layoutEnd.size()));
        }
    }
    while (text.starts_with('[') && text.find("] ") != std::string_view::npos) {
        text.remove_prefix(text.find("] ") + 2);
    }
    entry.fillFrom({LogField::Reason, text.substr(0, std::min(text.find(" (org."), text.find(" (kafka."))), {}});
    // Numbers and names differ between the lines of one statement.
    std::string shape = "#";
    std::istringstream words(entry.text(LogField::Reason));
    std::size_t count = 0;
    for (std::string word; count < kMaxShapeWords && words >> word;) {
        if (word.find_first_of("0123456789-/='\"") == std::string::npos) {
            shape += word;
            ++count;
        }
    }
    entry.fill(LogField::Shape, shape);
    for (const LogCapture& capture : errorContext(line)) {
        if (capture.field == LogField::Client || (capture.field == LogField::Group && capture.text != kNullGroup)) {
            entry.fillFrom(capture);
        }
    }
}

bool ErrorRecords::isDebugOutput(std::string_view line) {
    const std::string_view start = line.starts_with('{') ? line : line.substr(0, kMaxLevelPosition);
    return containsAnyOf(start, {"DEBUG", "TRACE ", "%7|", ":\"debug\"", "level=debug"});
}

void ErrorRecords::addErrors(std::string_view text, const LogEntry& place) {
    while (!text.empty()) {
        const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
        text.remove_prefix(std::min(text.size(), line.size() + 1));
        for (const LogMatch& match : isStackFrame(line) ? std::vector<LogMatch>() : matchLogErrors(line)) {
            if (m_errors.size() >= kMaxErrorsPerRecord) {
                return;
            }
            LogEntry& error = m_errors.emplace_back(place);
            error.statement = match.statement;
            error.fact = LogFact::Error;
            // A broker's wording reaches every client.
            const std::string& library = match.statement->library;
            error.fill(LogField::Library, library.empty() ? libraryOfLogText(std::string(line)) : library);
            std::ranges::for_each(match.captures, [&error](const LogCapture& one) { error.fillFrom(one); });
            if (const auto message = exceptionMessage(line);
                match.statement->known->isProtocolError && !message.empty()) {
                error.fillFrom({LogField::Reason, message, {}});
            }
        }
    }
}

void ErrorRecords::addContext(std::string_view text) {
    m_mentionsKafka = m_mentionsKafka || mentionsKafka(text);
    if (hasErrors() && !isStackFrame(text)) {
        for (const LogCapture& capture : errorContext(text)) {
            m_names.fillFrom(capture);
        }
        if (containsAnyOf(text, {"[RaftManager ", "ControllerChannelManager ", "listenerType=CONTROLLER"})) {
            m_names.fill(LogField::Type, kControllerLinkType);
        }
        if (containsAnyOf(text, {"elivery", "produce ", "Produce "})) {
            m_names.fill(LogField::Api, "Produce");
        }
    }
}

std::optional<LogEntry> ErrorRecords::takeError(bool isAboutKafka) {
    const bool hasSign = std::exchange(m_mentionsKafka, false);
    if (m_errors.empty()) {
        return std::nullopt;
    }
    std::vector<LogEntry> errors = std::exchange(m_errors, {});
    LogEntry names = std::exchange(m_names, {});
    const auto isGeneric = [](const LogEntry& error) { return error.statement->isGeneric; };
    dropOtherServices(errors);
    const bool isAssumed = !hasSign && std::ranges::all_of(errors, isGeneric);
    if (errors.empty() || (isAssumed && !isAboutKafka)) {
        return std::nullopt;
    }
    std::ranges::stable_sort(errors, [](const LogEntry& one, const LogEntry& other) {
        return isMoreSpecificError(*one.statement, *other.statement);
    });
    LogEntry best = errors.front();
    best.isInferred = isAssumed && !best.statement->known->isProtocolError;
    errors.push_back(std::move(names));
    for (const LogEntry& other : errors) {
        best.fill(LogField::Group, other.group == kNullGroup ? "" : other.group);
        for (const auto& [field, value] : other.fields) {
            // These mean something else in each error.
            const bool isOwn = field == LogField::Reason || field == LogField::Count || field == LogField::DurationMs;
            if (!isOwn || other.statement == nullptr || other.statement->known == best.statement->known) {
                best.fill(field, value);
            }
        }
    }
    return best;
}

}  // namespace brokerscope
