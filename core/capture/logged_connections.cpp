#include "core/capture/logged_connections.h"
#include "core/capture/log_lines/log_dates.h"

#include "core/capture/log_lines/rebuilt_frame.h"
#include "core/capture/recorded_exchanges.h"
#include "core/exchange/connection/no_response.h"
#include "core/schema/definitions/api_keys.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>

namespace brokerscope {
namespace {

using LineKind = ProtocolLine::Kind;

constexpr std::size_t kMaxLoggedChannels = 10'000;
constexpr std::size_t kMaxLoggedInFlight = 1'000;  // per connection
constexpr std::uint64_t kMaxLoggedInFlightBytes = 67'108'864;
constexpr std::int64_t kNsPerLoggedMs = 1'000'000;

void setLoggedTimes(ExchangeTimes& times, const ProtocolLine& line, std::int64_t timeMs) {
    const std::int64_t latencyNs = std::llround(line.latencyMs.value_or(0) * kNsPerLoggedMs);
    const std::int64_t timeNs = timeMs * kNsPerLoggedMs;
    if (line.kind != LineKind::Sent && line.latencyMs) {
        if (times.sentNs < 0) {
            times.sentNs = std::max<std::int64_t>(0, timeNs - latencyNs);
        }
        times.lastByteNs = times.sentNs + latencyNs;
    } else if (timeMs == 0) {
        return;
    } else if (line.kind == LineKind::Sent) {
        times.sentNs = timeNs;
    } else {
        times.lastByteNs = std::max(timeNs, times.sentNs);
    }
    times.firstByteNs = times.lastByteNs;
    times.wallMs = (times.sentNs >= 0 ? times.sentNs : timeNs) / kNsPerLoggedMs;
}

Exchange exchangeOfLine(const ProtocolLine& line) {
    Exchange exchange;
    exchange.brokerId = line.brokerId;
    exchange.apiKey = line.apiKey;
    exchange.apiVersion = line.apiVersion;
    exchange.correlationId = line.correlationId;
    if (line.client) {
        exchange.client = std::make_shared<const Endpoint>(*line.client);
    }
    if (!line.software.empty()) {
        exchange.clientSoftware = std::make_shared<const std::string>(line.software);
    }
    return exchange;
}

}  // namespace

bool LoggedConnections::add(const std::string& file, const ProtocolLogEntry& entry) {
    const auto line = parseProtocolLine(m_registry, entry.statement.message, m_options.messageLimits);
    if (!line) {
        return false;
    }
    if (m_channels.size() >= kMaxLoggedChannels || m_inFlightBytes > kMaxLoggedInFlightBytes) {
        closeAll();
    }
    Channel& channel = m_channels[fmt::format("{}\n{}\n{}", rotationStem(file), entry.statement.origin, line->channel)];
    // A broker keeps its placeholder, or it would seem never to respond again.
    const bool hasPlaceholder = channel.address && channel.address->port == 0;
    if (line->broker && !hasPlaceholder) {
        channel.address = line->broker;
    }
    if (line->kind == LineKind::Connecting) {
        close(channel);
    } else if (line->kind != LineKind::Cancelled) {
        connect(channel, *line);
        return addMessages(channel, file, entry, *line);
    } else if (auto pending = takeRequest(channel, *line)) {
        // A failure without any bytes would mean a failed connection attempt.
        if (pending->exchange.request != nullptr) {
            pending->exchange.failure = TransportError{
                {MessageId::RequestCancelled, {std::to_string(entry.line)}, std::nullopt, {}}, std::nullopt};
        }
        complete(channel, std::move(*pending));
    }
    return true;
}

void LoggedConnections::connect(Channel& channel, const ProtocolLine& line) {
    const bool isHandshake = line.apiKey == api_key::kApiVersions;
    if (line.kind == LineKind::Sent) {
        // A refused ApiVersions is repeated on its connection, in an older version.
        if (isHandshake && line.apiVersion >= channel.handshakeVersion) {
            close(channel);
        }
        channel.handshakeVersion = isHandshake ? line.apiVersion : std::int16_t{-1};
    }
    if (channel.summarizer != nullptr) {
        return;
    }
    if (!channel.address || channel.address->port == 0) {
        channel.address = Endpoint{line.brokerId >= 0 ? fmt::format("broker-{}", line.brokerId) : "broker", 0};
    }
    channel.summarizer =
        std::make_unique<ExchangeSummarizer>(m_registry, m_options.schemas, m_options.messageLimits, m_topicNames);
    channel.connection = {};
    channel.connection.id = static_cast<ConnectionId>(++m_statistics.connections);
    channel.connection.server = *channel.address;
    channel.connection.content = StreamContent::Kafka;
    channel.connection.isFromStart = isHandshake;
}

bool LoggedConnections::addMessages(Channel& channel, const std::string& file, const ProtocolLogEntry& entry,
                                    const ProtocolLine& line) {
    std::optional<Pending> earlier = takeRequest(channel, line);
    Pending pending{exchangeOfLine(line),
                    {.file = file, .clientId = line.clientId, .isBrokerLog = line.kind == LineKind::Completed}};
    if (earlier && line.kind == LineKind::Received) {
        pending = std::move(*earlier);
    } else if (earlier) {
        complete(channel, std::move(*earlier));
    }
    Exchange& exchange = pending.exchange;
    setLoggedTimes(exchange.times, line, entry.timeMs);
    bool isUnderstood = true;
    if (line.kind != LineKind::Received) {
        isUnderstood = setMessage(pending, entry, line, MessageType::Request);
        exchange.noResponseByDesign = exchange.request != nullptr && hasNoResponse(m_registry, *exchange.request);
    }
    if (line.kind == LineKind::Received || line.response) {
        isUnderstood = setMessage(pending, entry, line, MessageType::Response) && isUnderstood;
    }
    // The log was rotated in between, and an exchange cites one file.
    if (RebuiltOrigin& origin = pending.origin; origin.file != file) {
        origin.response.line = origin.request.line;
        origin.response.lineHash = origin.request.lineHash;
    }
    if (line.kind != LineKind::Sent || exchange.noResponseByDesign) {
        complete(channel, std::move(pending));
        return isUnderstood;
    }
    m_inFlightBytes += sizeof(Pending) + exchange.requestBytes();
    channel.inFlight.push_back(std::move(pending));
    if (channel.inFlight.size() > kMaxLoggedInFlight) {
        complete(channel, takeOldest(channel));
    }
    return isUnderstood;
}

// False: the line has a body that cannot be encoded.
bool LoggedConnections::setMessage(Pending& pending, const ProtocolLogEntry& entry, const ProtocolLine& line,
                                   MessageType type) const {
    const auto rebuilt = rebuildFrame(m_registry, m_options.schemas, line, type);
    const RebuiltFrame frame = rebuilt.value_or(RebuiltFrame{.bytes = nullptr, .wireBytes = line.frameBytes});
    const LoggedMessage logged{entry.line, entry.lineHash, frame.wireBytes};
    pending.origin.lacksRecords = pending.origin.lacksRecords || frame.lacksRecords;
    if (type == MessageType::Request) {
        pending.origin.request = logged;
        pending.exchange.request = frame.bytes;
        pending.exchange.isRequestMasked = frame.isRedacted;
        return rebuilt || !line.request;
    }
    pending.origin.response = logged;
    pending.exchange.response = frame.bytes;
    pending.exchange.isResponseMasked = frame.isRedacted;
    return rebuilt || !line.response;
}

// Responses come in order, so the requests before it will get none.
std::optional<LoggedConnections::Pending> LoggedConnections::takeRequest(Channel& channel, const ProtocolLine& line) {
    const auto isMeant = [&line](const Pending& pending) {
        const Exchange& exchange = pending.exchange;
        const bool isSameApi = exchange.apiKey == line.apiKey && exchange.apiVersion == line.apiVersion;
        return exchange.correlationId == line.correlationId && (isSameApi || line.kind == LineKind::Cancelled);
    };
    if (std::ranges::none_of(channel.inFlight, isMeant)) {
        return std::nullopt;
    }
    while (!isMeant(channel.inFlight.front())) {
        complete(channel, takeOldest(channel));
    }
    return takeOldest(channel);
}

LoggedConnections::Pending LoggedConnections::takeOldest(Channel& channel) {
    Pending pending = std::move(channel.inFlight.front());
    channel.inFlight.pop_front();
    m_inFlightBytes -= sizeof(Pending) + pending.exchange.requestBytes();
    return pending;
}

void LoggedConnections::complete(Channel& channel, Pending pending) {
    ConnectionSummary& connection = channel.connection;
    if (m_options.port && connection.server.port != *m_options.port) {
        return;
    }
    Exchange& exchange = pending.exchange;
    exchange.broker = connection.server;
    exchange.topicNames = m_topicNames;
    markRebuilt(exchange, pending.origin);
    if (exchange.request != nullptr) {
        channel.summarizer->request(exchange);
    }
    if (exchange.response != nullptr) {
        channel.summarizer->answer(exchange);
    }
    const PacketStamp start{m_statistics.last.number + 1, exchange.times.wallMs * kNsPerLoggedMs};
    const std::int64_t endNs = start.timeNs > 0 ? std::max(start.timeNs, exchange.times.lastByteNs) : 0;
    if (++connection.exchanges == 1) {
        connection.first = start;
    }
    if (start.number == 1) {
        m_statistics.first = start;
    }
    connection.last = {start.number, endNs};
    m_statistics.last = {start.number, std::max(endNs, m_statistics.last.timeNs)};
    RecordedExchange recorded{{}, exchange.isRequestMasked, exchange.isResponseMasked};
    recorded.exchange = std::move(exchange);
    m_output.exchanges.push_back(capturedExchange(std::move(recorded), connection.id, start.number));
    connection.client = m_output.exchanges.back().client;
}

void LoggedConnections::close(Channel& channel) {
    while (!channel.inFlight.empty()) {
        complete(channel, takeOldest(channel));
    }
    if (channel.summarizer != nullptr && channel.connection.exchanges > 0) {
        m_output.connections.push_back(channel.connection);
    }
    channel.summarizer.reset();
}

void LoggedConnections::closeAll() {
    for (auto& [key, channel] : m_channels) {
        close(channel);
    }
    m_channels.clear();
}

}  // namespace brokerscope
