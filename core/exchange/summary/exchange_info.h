#pragma once

#include "core/exchange/exchange.h"

namespace brokerscope {

// What an exchange means, in one line: "orders-3 @ 120, 14 records", "billing: generation 4, leader, 3 members". The
// wording is in resources/exchange_info.json; other APIs list the entities that they name. It holds peers' text
// unescaped, and no secrets. A response that does not decode adds nothing. Empty: there is nothing to report. Any
// thread.
// It is computed when it is shown. Every API that clients or operators send needs a template.
// A tree is null where the exchange has no such message.
std::string exchangeInfoOfTrees(const SchemaRegistry& registry, const Exchange& exchange,
                                const std::shared_ptr<const ValueTree>& request,
                                const std::shared_ptr<const ValueTree>& response);

// Whether the code is a normal step of the protocol in that API, such as MEMBER_ID_REQUIRED.
bool isRoutineError(int apiKey, int errorCode);
// Whether its response has an error code that is not routine.
bool hasRealErrors(const Exchange& exchange);

}  // namespace brokerscope
