#pragma once

#include "core/capture/log_lines/log_time.h"
#include "core/exchange/brokers/endpoint.h"
#include "core/schema/schema_registry.h"
#include "core/value/json_reader_document.h"

namespace brokerscope {

// A line of a log without its wrapper.
struct ProtocolStatement {
    std::string message;
    std::string origin;  // as logOrigin()
    std::optional<LogTime> time;
};

// Nothing: the line has none of the wordings below. Fast for such lines. `nowMs` as for findLogTime().
std::optional<ProtocolStatement> findProtocolStatement(std::string_view line, std::int64_t nowMs,
                                                       DateOrder order = DateOrder::Unknown);
// Whether these lines may list a request or response. Fast.
bool mentionsRequests(std::string_view text);

// What a message of Java's NetworkClient, of librdkafka or of a broker's request logger states.
struct ProtocolLine {
    enum class Kind : std::uint8_t {
        Sent,
        Received,
        Completed,  // a broker's line, with both messages
        Cancelled,  // the connection was closed with this request in flight
        Connecting  // only gives the node's address
    };

    Kind kind = Kind::Sent;
    std::string channel = {};  // equal for one client's successive connections to a node, or for a broker's connection
    std::string clientId = {};
    std::string software = {};
    std::optional<Endpoint> client = {};
    std::optional<Endpoint> broker = {};
    std::int32_t brokerId = -1;
    std::int16_t apiKey = -1;
    std::int16_t apiVersion = -1;
    std::int32_t correlationId = -1;
    std::uint64_t frameBytes = 0;  // 0: not stated
    std::optional<double> latencyMs = {};
    // Nothing: the line has no such body. One that cannot be parsed is a null value.
    std::optional<JsonValue> request = {};
    std::optional<JsonValue> response = {};
};

// Nothing: its header is incomplete, or its API unknown.
std::optional<ProtocolLine> parseProtocolLine(const SchemaRegistry& registry, std::string_view message,
                                              const Limits& limits);

// Ignores case and underscores: LIST_OFFSETS is ListOffsets.
bool isSameLoggedName(std::string_view logged, std::string_view name);
// A null value if `object` is no object or lacks the member.
const JsonValue& loggedMember(const JsonValue& object, std::string_view name);

}  // namespace brokerscope
