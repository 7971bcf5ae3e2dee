#pragma once

#include "core/capture/streams/captured_exchange.h"
#include "core/text/exchanges/exchange_json.h"

#include <cstdint>
#include <string>

namespace brokerscope {

// An exchange that leaves the program, with what its list knows of it. Secrets that are masked are '*' bytes already.
// Borrows it.
struct ExportedExchange {
    const CapturedExchange& captured;
    std::uint64_t number = 0;  // in its list, from 1 on
    std::uint32_t run = 0;     // counted from 0
    bool isRequestMasked = false;
    bool isResponseMasked = false;
};

// The object of `capture`, with "run", "internal", "masked", "requestHex" and "responseHex": the whole frames. One
// line.
std::string exchangeJsonLine(const ExchangeReading& reading, const ExportedExchange& exported);
// Dumps of the frames, what is said about them behind "#" (exchangeHex).
std::string exchangeHexText(const ExchangeReading& reading, const ExportedExchange& exported);
// A line of `bscope batch` for each message that says what it is, with its answer as "expect" (testVector).
std::string exchangeVectorLines(const ExchangeReading& reading, const ExportedExchange& exported);

}  // namespace brokerscope
