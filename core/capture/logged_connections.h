#pragma once

#include "core/capture/capture_reader.h"
#include "core/capture/log_lines/protocol_log_file.h"
#include "core/exchange/connection/exchange_summarizer.h"
#include "core/exchange/summary/rebuilt_exchange.h"

#include <map>

namespace brokerscope {

// Pairs the lines of protocol logs into exchanges, by process, client, node and correlation id. Clients' logs do not
// name connections: one starts with each ApiVersions request. Exchanges are numbered as they finish. Not thread safe.
class LoggedConnections {
public:
    // `registry` must outlive it.
    LoggedConnections(const SchemaRegistry& registry, CaptureOptions options)
        : m_registry(registry), m_options(std::move(options)) {}

    // In the order of time. False: the line, or a body in it, was not understood.
    bool add(const std::string& file, const ProtocolLogEntry& entry);
    // Ends all connections. Their waiting requests have no response line.
    void closeAll();
    CaptureOutput take() { return std::exchange(m_output, {}); }
    const CaptureStatistics& statistics() const { return m_statistics; }

private:
    struct Pending {
        Exchange exchange;
        RebuiltOrigin origin;
    };

    struct Channel {
        std::optional<Endpoint> address;
        ConnectionSummary connection;
        std::unique_ptr<ExchangeSummarizer> summarizer;  // null: there is no connection
        std::deque<Pending> inFlight;
        std::int16_t handshakeVersion = -1;  // of the last request, if that was ApiVersions
    };

    void connect(Channel& channel, const ProtocolLine& line);
    void close(Channel& channel);
    bool addMessages(Channel& channel, const std::string& file, const ProtocolLogEntry& entry,
                     const ProtocolLine& line);
    bool setMessage(Pending& pending, const ProtocolLogEntry& entry, const ProtocolLine& line, MessageType type) const;
    std::optional<Pending> takeRequest(Channel& channel, const ProtocolLine& line);
    Pending takeOldest(Channel& channel);
    void complete(Channel& channel, Pending pending);

    const SchemaRegistry& m_registry;
    CaptureOptions m_options;
    std::shared_ptr<TopicNames> m_topicNames = std::make_shared<TopicNames>();
    std::map<std::string, Channel> m_channels;
    std::uint64_t m_inFlightBytes = 0;
    CaptureOutput m_output;
    CaptureStatistics m_statistics;
};

}  // namespace brokerscope
