#pragma once

#include "core/capture/streams/captured_exchange.h"
#include "core/text/exchanges/exchange_json.h"

#include <cstdint>
#include <string>

namespace brokerscope {

// "2023-11-14T22:13:20.001234567Z": of the first packet of the exchange; empty: not known.
std::string captureTime(const Exchange& exchange);
std::string captureTime(std::int64_t timeNs);

// The keys of `capture` for one exchange: "connection" to "timing". `shown` is the exchange of `captured`. False where
// what lies within its messages is malformed: records, structures within bytes fields.
bool addCapturedJson(JsonObject& object, const ExchangeReading& reading, const CapturedExchange& captured,
                     const ShownExchange& shown);
// The messages of an exchange of a capture, decoded now.
ShownExchange shownExchange(const ExchangeReading& reading, const CapturedExchange& captured);

// {"file":…,"line":…} of an exchange from a protocol log; else empty.
std::string rebuiltLineJson(const Exchange& exchange);

}  // namespace brokerscope
