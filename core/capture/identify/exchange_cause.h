#pragma once

#include "core/capture/identify/encoding_repair.h"
#include "core/exchange/exchange.h"

#include <optional>

// The mistake of an encoder as the start of an exchange's Info. Only malformed messages are searched, within the budget
// of findSharedHints(). Texts hold peers' text unescaped. Any thread but that of a window.
namespace brokerscope {

// What is wrong with one message, whether or not a hint explains it: its first error, else the first fault of its
// batches, else its first warning. Nothing for a valid message.
std::optional<Diagnostic> firstFault(const std::shared_ptr<const ValueTree>& message, const Limits& limits = {});
// Its place and text: "topics[0]: tag count 104 > 5 bytes left".
std::string faultText(const Diagnostic& fault, const ValueTree& message);

struct ExchangeTreesToRead {
    std::shared_ptr<const ValueTree> request;   // null: none
    std::shared_ptr<const ValueTree> response;  // null: none
    bool hasBatchError = false;                 // that the caller has found beyond what the summary checked
};

struct ExchangeCause {
    // "Malformed request: the length of topics[0].name lacks the + 1". It names a repair only if no other is as likely.
    std::string text;
    EncodingRepairs hints = {};  // as findSharedHints() gives them
    bool isOfRequest = false;
};

// Nothing: no message is malformed, or bytes are missing for another reason.
std::optional<ExchangeCause> findCause(const SchemaRegistry& registry, const Exchange& exchange,
                                       const ExchangeTreesToRead& trees, const Limits& limits = {});

// The likeliest hint for its response; empty: there is none.
std::string responseHint(const SchemaRegistry& registry, const Exchange& exchange, const SchemaChoice& choice,
                         const Limits& limits);

struct InfoLine {
    std::string text;
    bool hasCause = false;  // then it includes the failure, if there is one
};

// exchangeInfoOfTrees(), after the cause and the peer's reaction if there is a cause.
InfoLine infoWithCause(const SchemaRegistry& registry, const Exchange& exchange, const ExchangeTreesToRead& trees,
                       const Limits& limits = {});
InfoLine infoWithCause(const SchemaRegistry& registry, const Exchange& exchange, const SchemaChoice& choice,
                       const Limits& limits);

}  // namespace brokerscope
