#pragma once

#include "core/exchange/exchange.h"

// An exchange from a protocol debug log (docs/reference/inputs.md) has a note that says so, which recordings store like
// any other. A body that the log lacks is null, and so is a records field whose bytes it omits.
// Code that draws conclusions therefore asks hasResponse() and isOutcomeUnknown().
namespace brokerscope {

// A request or a response as the log has it.
struct LoggedMessage {
    std::uint64_t line = 0;       // from 1; 0: the log has no line for it
    std::uint64_t lineHash = 0;   // as LogPlace::hash
    std::uint64_t wireBytes = 0;  // omitted records included; 0: unknown
};

struct RebuiltOrigin {
    std::string file;
    std::string clientId;
    LoggedMessage request = {};
    LoggedMessage response = {};
    bool isBrokerLog = false;
    bool lacksRecords = false;

    std::uint64_t line() const { return request.line != 0 ? request.line : response.line; }
};

// Adds the note. The exchange must be complete, because the note's text lists what it lacks.
void markRebuilt(Exchange& exchange, const RebuiltOrigin& origin);
// Null, and nothing: its bytes are those of the wire.
const Diagnostic* rebuiltNote(const Exchange& exchange);
std::optional<RebuiltOrigin> rebuiltOrigin(const Exchange& exchange);
inline bool isRebuilt(const Exchange& exchange) {
    return rebuiltNote(exchange) != nullptr;
}

// Whether the message was seen, with or without its body.
bool hasRequest(const Exchange& exchange);
bool hasResponse(const Exchange& exchange);
// The log shows neither a response nor that there was none.
bool isOutcomeUnknown(const Exchange& exchange);

// From the request's header or the log; empty: none. A view into the exchange.
std::string_view clientIdOf(const Exchange& exchange);

}  // namespace brokerscope
