#pragma once

#include "app/cli/output/send_options.h"
#include "app/cli/support/command_context.h"
#include "core/text/exchanges/exchange_json.h"
#include "core/value/json_object.h"
#include "core/workbench/client/write_outcome.h"
#include "core/workbench/send_request.h"

#include <initializer_list>
#include <string>
#include <string_view>

namespace brokerscope {

// How this run reads exchanges and writes them: secrets are masked unless --unmask is given. Borrows the context.
ExchangeReading readingOf(const CommandContext& context);

// "Metadata v12, broker 1 127.0.0.1:9092, correlation id 3, 41 bytes sent, 142 received"; `who` stands where the broker
// does.
std::string exchangeHeading(const CommandContext& context, const Exchange& exchange, std::string_view who);
// Lines about what was odd or went wrong, each behind `indent`. What trees that were printed have said already is left
// out; null ones are none.
void printOutcome(const CommandContext& context, const Exchange& exchange, std::string_view indent = {},
                  std::initializer_list<const ValueTree*> printed = {});
// One exchange as the JSON object of `send`, on one line. Secrets are masked unless --unmask is given.
struct ExchangeJson {
    std::string text;
    bool areRecordsGood = true;  // false: bytes of records are malformed
};
ExchangeJson exchangeJson(const CommandContext& context, const SendResult& sent);
// The same to stdout; false where bytes of records are malformed.
bool printExchangeJson(const CommandContext& context, const SendResult& sent);

// What stands for the JSON object of a live command that ends without one: {"error":{…},"broker":{…},"received":"hex",
// "diagnostics":[…]}, the broker and all bytes that came from it null where the error is of no exchange. Of several
// exchanges (`failed`) broker and bytes are those of the first that has some, and "attempts" has each of them alike.
using FailedExchanges = std::vector<std::shared_ptr<const Exchange>>;
std::string unreachedJson(const Error& error, const FailedExchanges& failed);
// The same of `send`, with the API that was meant and, as in its object, "request" and "response" (null).
struct MeantRequest {
    std::optional<std::int16_t> apiKey;
    std::optional<std::int16_t> version;
    bool isWrite = false;
};
std::string unsentJson(const CommandContext& context, const MeantRequest& meant, const Error& error,
                       const FailedExchanges& failed);

// The key "writeOutcome", and the same as a line on standard output. Both do nothing for None.
void addWriteOutcome(JsonObject& object, WriteOutcome outcome);
void printWriteOutcome(const CommandContext& context, WriteOutcome outcome, std::string_view indent = {});

// AnswerUnasked, of an exchange without a request.
Diagnostic unaskedRemark(const Exchange& exchange);
// Such an exchange as an object of `send`: "request" and "response" null, the frame as "received".
std::string unaskedJson(const CommandContext& context, const Exchange& exchange);

// One exchange for people: a heading, then the parts that are to be shown. False where records that were printed are
// malformed.
bool printExchange(const CommandContext& context, const SendResult& sent, const ShownParts& shown);

// 3 without an answer that should have come; 1 where something of the exchange, or of the answer as it was read here,
// is a fault (holdsFault); else 0.
int statusOf(const SendResult& sent);

// A line for each repair of its messages. It searches, so call it only for an exchange with a fault.
void printHints(const CommandContext& context, const Exchange& exchange);

}  // namespace brokerscope
