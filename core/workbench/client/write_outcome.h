#pragma once

#include "core/workbench/send_request.h"

#include <QFuture>

#include <string_view>

namespace brokerscope {

class Workbench;

// What became of a request that changes the cluster, where no response settles it. Both programs use these texts.
enum class WriteOutcome : std::uint8_t {
    None,              // the request changes nothing, or its response has the outcome
    NotApplied,        // it was not sent
    Unknown,           // it was sent, and its response is missing, malformed or inconclusive
    PossibleDuplicate  // a Produce was acknowledged, apparently with the offset of an earlier batch
};

WriteOutcome writeOutcomeOf(const SchemaRegistry& registry, const SendResult& sent);
// Of a request that ended without a SendResult: with an error, or cancelled.
WriteOutcome writeOutcomeWithoutResult(bool isWrite, bool mayHaveBeenSent);

// For a future of Workbench::send() that has finished or was cancelled. False is final: the request was not sent and
// will not be. Any thread.
bool mayHaveBeenSent(const QFuture<Result<SendResult>>& sending);

// For a program that is about to end. One line for each write that the disconnect leaves without a response, escaped
// for a terminal. Blocks the workbench's own thread until the connections are closed.
std::vector<std::string> disconnectAndListUnknownWrites(Workbench& workbench, const SchemaRegistry& registry);

std::string_view writeOutcomeText(WriteOutcome outcome);  // whole sentences; empty for None
std::string_view writeOutcomeName(WriteOutcome outcome);  // for JSON: "notApplied" or "unknown"; empty for None

}  // namespace brokerscope
