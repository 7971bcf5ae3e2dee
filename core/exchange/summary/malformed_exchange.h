#pragma once

#include "core/exchange/exchange.h"

// What the summary of an exchange shows about its encoding. Nothing is decoded. Any thread.
namespace brokerscope {

// Whether a diagnostic blames the encoder, and not our limits or definitions.
bool blamesEncoder(const Diagnostic& diagnostic);

// Whether a message or a batch of it has an error. The proxy's copy of the broker's side does not count.
bool isMalformed(const Exchange& exchange);

// Whether there is any reason to search it for a mistake. A mere warning or an incomplete response is one too.
bool mayHaveMistake(const Exchange& exchange);
// Whether that reason lies in the request, and else in the response.
bool isRequestSuspect(const Exchange& exchange);

}  // namespace brokerscope
