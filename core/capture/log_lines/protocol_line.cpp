#include "core/capture/log_lines/protocol_line.h"

#include "core/base/strings/ascii.h"
#include "core/base/strings/parse_integer.h"
#include "core/base/strings/text_scan.h"
#include "core/capture/log_lines/java_text.h"
#include "core/capture/log_lines/log_wrapper.h"
#include "core/codec/frame_size.h"
#include "core/schema/definitions/api_keys.h"

#include <array>
#include <map>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::string_view kJavaHeader = "RequestHeader(apiKey";
constexpr std::string_view kJavaCancelled = "Cancelled in-flight ";
constexpr std::string_view kJavaConnecting = "Initiating connection to node ";
constexpr std::string_view kRdkafkaId = "CorrId ";
constexpr std::string_view kBrokerCompleted = "Completed request:{";
constexpr std::size_t kMaxLoggedNameBytes = 1'000;

// These three are empty if a delimiter is missing.
std::string_view textAfter(std::string_view text, std::string_view start) {
    const std::size_t at = text.find(start);
    return at == std::string_view::npos ? std::string_view() : text.substr(at + start.size());
}

std::string_view textBefore(std::string_view text, std::string_view end) {
    const std::size_t at = text.find(end);
    return at == std::string_view::npos ? std::string_view() : text.substr(0, at);
}

std::string_view textBetween(std::string_view text, std::string_view start, std::string_view end) {
    return textBefore(textAfter(text, start), end);
}

// -1: there is none, or the line is cut within it.
template <typename Number>
Number numberAfter(std::string_view text, std::string_view start) {
    const std::string_view rest = textAfter(text, start);
    const std::size_t end = rest.find_first_not_of("0123456789");
    return parseInteger<Number>(rest.substr(0, end == std::string_view::npos ? 0 : end)).value_or(-1);
}

std::size_t findProtocolWording(std::string_view text) {
    std::size_t first = std::string_view::npos;
    for (const auto wording : {kJavaHeader, kBrokerCompleted, kRdkafkaId, kJavaCancelled, kJavaConnecting}) {
        first = std::min(first, text.substr(0, first).find(wording));
    }
    return first;
}

std::int16_t loggedApiKey(const SchemaRegistry& registry, std::string_view name) {
    static const std::map<std::string_view, std::string_view> kOtherNames{
        {"ApiVersion", "ApiVersions"},
        {"Offset", "ListOffsets"},
        {"GroupCoordinator", "FindCoordinator"},
        {"ALTER_ISR", "AlterPartition"},
        {"LIST_CLIENT_METRICS_RESOURCES", "ListConfigResources"}};
    if (const auto other = kOtherNames.find(name); other != kOtherNames.end()) {
        name = other->second;
    }
    for (const ApiInfo& api : registry.apis()) {
        if (isSameLoggedName(name, api.name)) {
            return api.key;
        }
    }
    return -1;
}

// Logs write IPv6 addresses with or without brackets.
std::optional<Endpoint> loggedEndpoint(std::string_view text) {
    const std::size_t colon = text.rfind(':');
    const auto port = parseInteger<std::uint16_t>(text.substr(colon + 1));
    if (!port || colon > kMaxLoggedNameBytes) {
        return std::nullopt;
    }
    std::string host(text.substr(0, colon));
    std::erase_if(host, [](char c) { return c == '[' || c == ']'; });
    return Endpoint{std::move(host), *port};
}

// From "[Producer clientId=a, transactionalId=b] ".
std::string_view javaContextValue(std::string_view prefix, std::string_view key) {
    const std::string_view rest = textBetween(prefix, key, "] ");
    return rest.substr(0, rest.find(", "));
}

// Bootstrap servers are negative. Broker 1 as a coordinator is "+1", or INT32_MAX - 1 in older releases.
void setJavaNode(ProtocolLine& line, std::string_view node) {
    constexpr std::int32_t kMinCoordinatorNode = INT32_MAX / 2;
    const auto id = parseInteger<std::int32_t>(node.substr(node.starts_with('+') ? 1 : 0));
    if (id) {
        line.channel = std::string(node) + ' ' + line.clientId;
        line.brokerId = *id >= kMinCoordinatorNode ? INT32_MAX - *id : std::max(*id, -1);
    }
}

// "{acks=1,timeout=30000,partitionSizes=[TOPIC_ID:orders-0=78]}" in the shape of the definition.
JsonValue javaProduceBody(const JsonValue& summary, std::string_view transactionalId) {
    const auto* sizes = loggedMember(summary, "partitionSizes").as<JsonValue::Array>();
    if (sizes == nullptr) {
        return {};
    }
    const auto text = [](std::string_view value) { return JsonValue{std::string(value)}; };
    std::map<std::string_view, JsonValue::Array> partitionsOfTopics;
    for (const JsonValue& size : *sizes) {
        const std::string_view entry = size.as<std::string>() != nullptr ? *size.as<std::string>() : std::string_view();
        const std::string_view partition = textBefore(entry, "=");
        const std::size_t hyphen = partition.rfind('-');
        partitionsOfTopics[partition.substr(0, hyphen)].push_back({JsonValue::Object{
            {"index", text(partition.substr(hyphen + 1))}, {"records", text(textAfter(entry, "="))}}});
    }
    JsonValue::Array topics;
    for (auto& [topic, partitions] : partitionsOfTopics) {
        topics.push_back({JsonValue::Object{{"name", text(topic.substr(topic.find(':') + 1))},
                                            {"topicId", text(textBefore(topic, ":"))},
                                            {"partitionData", {std::move(partitions)}}}});
    }
    return {JsonValue::Object{{"transactionalId", transactionalId.empty() ? JsonValue() : text(transactionalId)},
                              {"acks", loggedMember(summary, "acks")},
                              {"timeoutMs", loggedMember(summary, "timeout")},
                              {"topicData", {std::move(topics)}}}};
}

// The logger's name may follow the object.
JsonValue leadingJsonObject(std::string_view text, const Limits& limits) {
    return parseJson(text.substr(0, text.rfind('}') + 1), limits).value_or(JsonValue());
}

std::optional<JsonValue> javaBody(std::string_view text, const Limits& limits) {
    const bool isObjectAddress = text.starts_with("org.apache.");
    if (isObjectAddress) {
        return std::nullopt;
    }
    return text.starts_with("{\"") ? leadingJsonObject(text, limits) : parseJavaText(text).value_or(JsonValue());
}

// "Sending API request with header HEADER and timeout 30000 to node 1: BODY"
// "Received API response from node 1 for request with header HEADER: BODY"
ProtocolLine javaLine(const SchemaRegistry& registry, std::string_view prefix, std::string_view header,
                      const Limits& limits) {
    ProtocolLine line;
    line.apiKey = loggedApiKey(registry, textBetween(header, "apiKey=", ","));
    line.apiVersion = numberAfter<std::int16_t>(header, "apiVersion=");
    line.clientId = textBetween(header, "clientId=", ", correlationId=");
    line.clientId.resize(std::min(line.clientId.size(), line.clientId.rfind(", clientInstanceId=")));
    line.correlationId = numberAfter<std::int32_t>(header, ", correlationId=");
    const std::string_view rest = textAfter(textAfter(header, ", correlationId="), ")");
    if (rest.starts_with(" and timeout ")) {
        setJavaNode(line, textBetween(rest, " to node ", ":"));
        line.request = javaBody(textAfter(rest, ": "), limits);
        if (line.apiKey == api_key::kProduce && line.request) {
            line.request = javaProduceBody(*line.request, javaContextValue(prefix, "transactionalId="));
        }
    } else {
        line.kind = ProtocolLine::Kind::Received;
        setJavaNode(line, textBetween(prefix, " response from node ", " for request"));
        line.response = javaBody(textAfter(rest, ": "), limits);
    }
    return line;
}

// "Cancelled in-flight API request with correlation id 7 due to node 1 being disconnected"
// "Initiating connection to node kafka-1:9092 (id: 1 rack: null)"
ProtocolLine javaConnectionLine(std::string_view prefix, std::string_view text) {
    ProtocolLine line;
    line.clientId = javaContextValue(prefix, "clientId=");
    if (text.starts_with(kJavaCancelled)) {
        line.kind = ProtocolLine::Kind::Cancelled;
        line.correlationId = numberAfter<std::int32_t>(text, "correlation id ");
        setJavaNode(line, textBetween(text, "due to node ", " "));
    } else {
        line.kind = ProtocolLine::Kind::Connecting;
        line.broker = loggedEndpoint(textBetween(text, kJavaConnecting, " "));
        setJavaNode(line, textBetween(text, "(id: ", " "));
    }
    return line;
}

// "billing#consumer-1", wherever a binding's logger puts it.
std::string_view rdkafkaHandle(std::string_view message) {
    constexpr std::string_view kDelimiters = " |[]\"':,=()";
    const std::size_t hash = std::min(message.find("#consumer-"), message.find("#producer-"));
    if (hash == std::string_view::npos) {
        return {};
    }
    const std::size_t start = message.find_last_of(kDelimiters, hash) + 1;
    return message.substr(start, message.find_first_of(kDelimiters, hash) - start);
}

std::optional<double> loggedMilliseconds(const JsonValue& value) {
    constexpr double kMaxLatencyMs = 1e9;
    double ms = -1;
    if (const auto* real = value.as<double>()) {
        ms = *real;
    } else if (const auto* integer = value.as<std::int64_t>()) {
        ms = static_cast<double>(*integer);
    }
    return ms >= 0 && ms <= kMaxLatencyMs ? std::optional(ms) : std::nullopt;
}

// "[thrd:NAME]: ssl://kafka-1:9093/1: Sent FetchRequest (v11, 97 bytes @ 0, CorrId 4)"
// "[thrd:NAME]: GroupCoordinator/1: Received HeartbeatResponse (v3, 6 bytes, CorrId 6, rtt 6.29ms)"
ProtocolLine rdkafkaLine(const SchemaRegistry& registry, std::string_view message) {
    constexpr std::uint64_t kUncountedResponseBytes = kFrameSizeBytes + sizeof(std::int32_t);
    const bool isSent = message.find(": Sent ") != std::string_view::npos;
    const std::string_view verb = isSent ? ": Sent " : ": Received ";
    const std::string_view text = textAfter(message, verb);
    const std::string_view name = textBefore(text, isSent ? "Request (v" : "Response (v");
    ProtocolLine line{.kind = isSent ? ProtocolLine::Kind::Sent : ProtocolLine::Kind::Received};
    // Some of its API names end in "Request" themselves.
    line.apiKey = loggedApiKey(registry, name.substr(0, name.find("Request")));
    line.apiVersion = numberAfter<std::int16_t>(text, "(v");
    line.correlationId = numberAfter<std::int32_t>(text, kRdkafkaId);
    if (const auto bytes = numberAfter<std::int32_t>(text, ", "); bytes >= 0) {
        line.frameBytes = static_cast<std::uint64_t>(bytes) + (isSent ? 0 : kUncountedResponseBytes);
    }
    if (!isSent) {
        line.latencyMs = loggedMilliseconds(parseJson(textBetween(text, "rtt ", "ms"), {}).value_or(JsonValue()));
    }
    const std::string_view prefix = textBefore(message, verb);
    const std::string_view node = prefix.substr(prefix.rfind(' ') + 1);
    const std::string_view address = node.substr(0, node.rfind('/'));
    line.broker = loggedEndpoint(address.substr(address.rfind('/') + 1));
    line.brokerId = parseInteger<std::int32_t>(node.substr(node.rfind('/') + 1)).value_or(-1);
    const std::string_view handle = rdkafkaHandle(prefix);
    line.clientId = textBefore(handle, "#");
    // A bootstrap connection may get its broker's id while a request is in flight, but keeps its thread.
    line.channel.append(handle).append(" ").append(textBetween(prefix, "[thrd:", "]: ")).append(address);
    line.software = "librdkafka";
    return line;
}

std::string memberText(const JsonValue& object, std::string_view name) {
    const auto* text = loggedMember(object, name).as<std::string>();
    return text != nullptr ? *text : std::string();
}

template <typename Number>
Number memberNumber(const JsonValue& object, std::string_view name) {
    const auto* number = loggedMember(object, name).as<std::int64_t>();
    return number != nullptr && std::in_range<Number>(*number) ? static_cast<Number>(*number) : Number{-1};
}

ProtocolLine brokerLine(std::string_view text, const Limits& limits) {
    JsonValue entry = leadingJsonObject(text.substr(kBrokerCompleted.size() - 1), limits);
    const JsonValue& header = loggedMember(entry, "requestHeader");
    ProtocolLine line{.kind = ProtocolLine::Kind::Completed};
    line.apiKey = memberNumber<std::int16_t>(header, "requestApiKey");
    line.apiVersion = memberNumber<std::int16_t>(header, "requestApiVersion");
    line.correlationId = memberNumber<std::int32_t>(header, "correlationId");
    line.clientId = memberText(header, "clientId");
    line.latencyMs = loggedMilliseconds(loggedMember(entry, "totalTimeMs"));
    line.channel = memberText(entry, "connection");  // "BROKER-CLIENT-INDEX"
    line.broker = loggedEndpoint(textBefore(line.channel, "-"));
    line.client = loggedEndpoint(textBetween(line.channel, "-", "-"));
    const JsonValue& information = loggedMember(entry, "clientInformation");
    if (const std::string name = memberText(information, "softwareName"); !name.empty() && name != "unknown") {
        line.software = leadingCharacters(name + ' ' + memberText(information, "softwareVersion"), kMaxLoggedNameBytes);
    }
    if (auto* members = std::get_if<JsonValue::Object>(&entry.data)) {
        for (JsonMember& member : *members) {
            if (member.name == "request") {
                line.request = std::move(member.value);
            } else if (member.name == "response" && member.value.as<JsonValue::Object>() != nullptr) {
                line.response = std::move(member.value);
            }
        }
    }
    return line;
}

// Exceptions and other loggers quote headers and correlation ids too.
bool isOtherStatement(std::string_view prefix, std::string_view text) {
    if (text.starts_with(kJavaHeader)) {
        const bool hasVerb = !textAfter(prefix, "Sending ").empty() || !textAfter(prefix, "Received ").empty();
        return !hasVerb || !prefix.ends_with(" request with header ");
    }
    if (text.starts_with(kRdkafkaId)) {
        return textBetween(prefix, ": Sent ", " bytes @ ").empty() && textAfter(prefix, ": Received ").empty();
    }
    return false;
}

}  // namespace

bool isSameLoggedName(std::string_view logged, std::string_view name) {
    std::size_t matched = 0;
    for (const char c : logged) {
        if (c == '_') {
            continue;
        }
        if (matched == name.size() || !equalIgnoringCase(c, name[matched])) {
            return false;
        }
        ++matched;
    }
    return matched == name.size();
}

const JsonValue& loggedMember(const JsonValue& object, std::string_view name) {
    static const JsonValue kNull;
    const auto* members = object.as<JsonValue::Object>();
    if (members == nullptr) {
        return kNull;
    }
    const auto member = std::ranges::find(*members, name, &JsonMember::name);
    return member != members->end() ? member->value : kNull;
}

bool mentionsRequests(std::string_view text) {
    return std::ranges::any_of(std::array{kJavaHeader, kBrokerCompleted, kRdkafkaId}, [text](std::string_view wording) {
        return text.find(wording) != std::string_view::npos;
    });
}

std::optional<ProtocolStatement> findProtocolStatement(std::string_view line, std::int64_t nowMs, DateOrder order) {
    std::size_t at = findProtocolWording(line);
    if (at == std::string_view::npos) {
        return std::nullopt;
    }
    UnwrappedLine parts = unwrapLogLine(line, findProtocolWording);
    ProtocolStatement statement{std::move(parts.message), {}, {}};
    std::string handle;
    for (const std::string& envelope : parts.envelopes) {
        statement.origin += logOrigin(envelope);
        statement.time = completedLogTime(statement.time, findRecordTime(envelope, nowMs, order));
        handle += rdkafkaHandle(envelope);
        at = findProtocolWording(statement.message);
    }
    const std::string_view message = statement.message;
    if (at == std::string_view::npos || isOtherStatement(message.substr(0, at), message.substr(at))) {
        return std::nullopt;
    }
    // Client ids, node ids and addresses may look like times.
    std::string_view prefix = message.substr(0, at);
    for (const std::string_view context : {"clientId=", "[thrd:", " from node "}) {
        prefix = prefix.substr(0, prefix.find(context));
    }
    statement.origin += logOrigin(prefix);
    statement.time = completedLogTime(findLogTime(prefix, nowMs, order), statement.time);
    if (!handle.empty()) {
        statement.message.insert(0, handle + ' ');
    }
    return statement;
}

std::optional<ProtocolLine> parseProtocolLine(const SchemaRegistry& registry, std::string_view message,
                                              const Limits& limits) {
    const std::string_view prefix = message.substr(0, findProtocolWording(message));
    const std::string_view text = message.substr(prefix.size());
    const bool isAboutConnection = text.starts_with(kJavaCancelled) || text.starts_with(kJavaConnecting);
    ProtocolLine line;
    if (isAboutConnection) {
        line = javaConnectionLine(prefix, text);
    } else if (text.starts_with(kJavaHeader)) {
        line = javaLine(registry, prefix, text, limits);
    } else if (text.starts_with(kRdkafkaId)) {
        line = rdkafkaLine(registry, message);
    } else if (text.starts_with(kBrokerCompleted)) {
        line = brokerLine(text, limits);
    }
    const bool hasHeader = line.apiKey >= 0 && line.apiVersion >= 0 && line.correlationId != -1;
    const bool hasNames =
        !line.channel.empty() && std::max(line.channel.size(), line.clientId.size()) <= kMaxLoggedNameBytes;
    if (!hasNames || (!hasHeader && !isAboutConnection)) {
        return std::nullopt;
    }
    return line;
}

}  // namespace brokerscope
