#include "core/investigation/text_logs/log_entry.h"
#include "core/base/strings/parse_integer.h"
#include "core/base/strings/utf8.h"
#include "core/capture/log_lines/log_secrets.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::int64_t kMaxLoggedNumber = 2'000'000'000;
constexpr std::size_t kMaxReasonBytes = 200;

std::int32_t boundedLogNumber(std::string_view text) {
    const std::int64_t number = parseInteger<std::int64_t>(text).value_or(-1);
    return number < 0 || number > kMaxLoggedNumber ? -1 : static_cast<std::int32_t>(number);
}

// "host:9092" from host/10.0.0.1:9092, /10.0.0.1:9092, ssl://host:9092/bootstrap or ipv4#10.0.0.1:9092. Empty: the text
// is no address.
std::string plainAddress(std::string_view text) {
    if (const std::size_t scheme = text.find("://"); scheme != std::string_view::npos) {
        text.remove_prefix(scheme + 3);
    }
    text.remove_prefix(text.find_last_of("#@") + 1);
    text.remove_prefix(std::min(text.find_first_not_of("/('\"<"), text.size()));
    text = text.substr(0, text.find_last_not_of(":.,)'\">") + 1);
    const std::size_t colon = text.rfind(':');
    std::string host(text.substr(0, std::min(colon, text.find('/'))));
    if (std::ranges::count(host, ':') == 1) {
        return {};
    }
    if (host.starts_with('[') && !host.ends_with(']')) {
        host.erase(0, 1);
    } else if (!host.starts_with('[') && host.find(':') != std::string::npos) {
        host = '[' + host + ']';
    }
    if (colon == std::string_view::npos || host.empty()) {
        return host.find('.') != std::string::npos ? host : std::string();
    }
    return host.append(text.substr(colon, text.find_first_not_of("0123456789", colon + 1) - colon));
}

// Scala's and Java's ways to print an optional value.
std::string_view plainInstance(std::string_view text) {
    text = text.starts_with("Some(") && text.ends_with(')') ? text.substr(5, text.size() - 6) : text;
    return text == "None" || text == "null" || text == "NULL" || text == "(null)" ? std::string_view() : text;
}

}  // namespace

bool LogEntry::isOneOf(std::initializer_list<LogFact> facts) const {
    return std::ranges::find(facts, fact) != facts.end();
}

EventEvidence LogEntry::evidence() const {
    return {isOfBroker() ? EventSource::BrokerLog : EventSource::ClientLog, 0, ExchangeId::None, {}, 0, line};
}

const std::string& LogEntry::text(LogField field) const {
    static const std::string kAbsent;
    const auto found = std::ranges::find(fields, field, &std::pair<LogField, std::string>::first);
    return found == fields.end() ? kAbsent : found->second;
}

const std::string& LogEntry::clientName() const {
    return text(text(LogField::Instance).empty() ? LogField::Client : LogField::Instance);
}

std::int32_t LogEntry::number(LogField field) const {
    return boundedLogNumber(text(field));
}

void LogEntry::fill(LogField field, std::string_view value) {
    if (field == LogField::Group || field == LogField::Member) {
        std::string& name = field == LogField::Group ? group : member;
        if (name.empty()) {
            name = value;
        }
    } else if (field == LogField::Epoch) {
        epoch = boundedLogNumber(value);
    } else if (!value.empty() && text(field).empty()) {
        fields.emplace_back(field, value);
    }
}

void LogEntry::fillFrom(const LogCapture& capture) {
    const LogField field = capture.field;
    const std::string value =
        displayUtf8(asBytes(capture.text.substr(0, field == LogField::Reason ? kMaxReasonBytes : SIZE_MAX)));
    if (field == LogField::Instance) {
        fill(field, plainInstance(value));
    } else if (field == LogField::Leader) {
        fill(field, value.substr(0, value.find(" (me)")));
    } else if (field == LogField::Reason) {
        fill(field, maskedCredentials(value));
    } else if (field == LogField::Address) {
        fill(field, plainAddress(value));
    } else if (field == LogField::TopicPartition) {
        for (const AssignedTopic& topic : loggedPartitions(value)) {
            fill(LogField::Topic, topic.name);
            fill(LogField::Partition, std::to_string(topic.partitions.front()));
            fill(field, firstPartitionName(value));
        }
    } else {
        fill(field, value);
    }
}

void LogEntry::setTime(const std::optional<LogTime>& time) {
    if (time) {
        timeMs = time->ms;
        timeForm = time->form;
    }
}

std::string memberIdPrefix(std::string_view memberId) {
    constexpr std::size_t kSuffix = 37;
    const bool hasUuid = memberId.size() > kSuffix && Uuid::fromString(memberId.substr(memberId.size() - kSuffix + 1));
    return hasUuid ? std::string(memberId.substr(0, memberId.size() - kSuffix)) : std::string();
}

Assignment loggedPartitions(std::string_view text) {
    constexpr std::string_view kSeparators = " ,[]{}()'\":=";
    std::map<std::string_view, std::vector<std::int32_t>> topics;
    std::string_view topic;
    for (std::size_t at = 0; (at = text.find_first_not_of(kSeparators)) != std::string_view::npos;) {
        const std::string_view word = text.substr(at, text.find_first_of(kSeparators, at) - at);
        text.remove_prefix(at + word.size());
        const std::size_t hyphen = word.rfind('-');
        if (text.starts_with('\'') || text.starts_with('"') || text.starts_with("=[") || text.starts_with('[') ||
            text.starts_with(":[") || text.starts_with(": [") ||
            (text.starts_with(" [") && text.substr(2, 1).find_first_of("0123456789") == 0)) {
            topic = word;
        } else if (!topic.empty() && boundedLogNumber(word) >= 0) {
            topics[topic].push_back(boundedLogNumber(word));
        } else if (hyphen != std::string_view::npos && hyphen > 0 && boundedLogNumber(word.substr(hyphen + 1)) >= 0) {
            topics[word.substr(0, hyphen)].push_back(boundedLogNumber(word.substr(hyphen + 1)));
            // What a layout appends, such as a thread's name, is no partition.
            if (!text.starts_with(", ")) {
                break;
            }
        } else if (topic.empty() && !text.starts_with('(') && !text.starts_with('=')) {
            break;
        }
    }
    Assignment assignment;
    for (auto& [name, partitions] : topics) {
        assignment.push_back({std::string(name), {}, TaskRole::Active, std::move(partitions), {}});
    }
    return normalized(std::move(assignment));
}

std::string firstPartitionName(std::string_view text) {
    const Assignment topics = loggedPartitions(text);
    return topics.empty() ? std::string()
                          : topics.front().name + '-' + std::to_string(topics.front().partitions.front());
}

std::map<std::string, Assignment> loggedAssignments(std::string_view text) {
    constexpr std::string_view kList = "partitions=";
    std::map<std::string, Assignment> assignments;
    while (text.starts_with('{') || text.starts_with(", ")) {
        text.remove_prefix(text.starts_with('{') ? 1 : 2);
        const std::size_t list = text.find(kList);
        const std::size_t end = text.find(')', list);
        if (end == std::string_view::npos) {
            return {};
        }
        assignments[std::string(text.substr(0, text.rfind('=', list)))] =
            loggedPartitions(text.substr(0, end).substr(list + kList.size()));
        text.remove_prefix(end + 1);
    }
    return text.starts_with('}') ? assignments : std::map<std::string, Assignment>();
}

}  // namespace brokerscope
