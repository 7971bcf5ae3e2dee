#pragma once

#include "core/base/limits.h"
#include "core/exchange/exchange.h"
#include "core/schema/schema_registry.h"
#include "core/value/json_writer.h"
#include "core/value/value_tree.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

class JsonObject;

// What exchanges are read and written with. Borrows the registry.
struct ExchangeReading {
    const SchemaRegistry* registry = nullptr;
    SchemaChoice choice;
    Limits limits;
    JsonOptions json;  // of messages; says whether secrets are masked
};

// An exchange from whatever source, with the trees of its messages; null where there is no message. Borrows it.
struct ShownExchange {
    const Exchange& exchange;
    std::shared_ptr<const ValueTree> request;
    std::shared_ptr<const ValueTree> response;
    bool isCaptured = false;                      // the request was not made here: nothing is known of connecting
    std::vector<Diagnostic> requestRemarks = {};  // on the draft that the request was made from
};

// Everything that was remarked on an exchange, on its messages and on what lies within them: records, and structures
// within bytes fields.
struct ExchangeRemarks {
    std::vector<Diagnostic> remarks;
    bool isWithinGood = true;  // false: bytes of what lies within are malformed
};
ExchangeRemarks exchangeRemarks(const ExchangeReading& reading, const ShownExchange& shown);
// Of those the ones on what lies within the messages.
ExchangeRemarks remarksWithin(const ExchangeReading& reading, const ShownExchange& shown);

// Bytes that are no frame, where they say so: at the size prefix. Nothing where they are one, or none came.
std::optional<Diagnostic> noFrameRemark(const Exchange& exchange);

// The facts that every exchange has as JSON: "api" to "timing". False where bytes of what lies within the messages are
// malformed.
bool addExchangeJson(JsonObject& object, const ExchangeReading& reading, const ShownExchange& shown);

// Why there is no answer by design: "acks=0"; "SASL token" for one that the server had nothing more to say to.
std::string_view noResponseReason(const Exchange& exchange);
// {"key":3,"name":"Metadata","version":13}; null where the request said no API.
std::string apiReferenceJson(const SchemaRegistry& registry, std::optional<std::int16_t> key,
                             std::optional<std::int16_t> version);
// [{"path":"topics[0].errorCode","code":3,"name":"UNKNOWN_TOPIC_OR_PARTITION"}]
std::string errorFindingsJson(const SchemaRegistry& registry, const std::vector<ErrorFinding>& findings);
// {"id":1,"host":"…","port":9092}; without an id where none can be known (not -1: the bootstrap broker).
std::string brokerJson(std::optional<std::int32_t> id, const Endpoint& endpoint);
// {"connectMs":…,"queuedMs":…,…}; times that are not known are null.
std::string timingJson(const ShownExchange& shown);
// exchangeRemarks() as an array.
std::string remarksJson(const ExchangeReading& reading, const ShownExchange& shown);
// The body of a message in Kafka's JSON form; null: there is none.
std::string bodyJson(const ExchangeReading& reading, const std::shared_ptr<const ValueTree>& tree);
// {"code":"CONNECTION_CLOSED","message":"…","cause":"…","logLine":"…"}
std::string transportErrorJson(const TransportError& error);

}  // namespace brokerscope
