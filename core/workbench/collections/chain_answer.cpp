#include "core/workbench/collections/chain_answer.h"

#include "core/exchange/brokers/node_values.h"
#include "core/text/diagnostic_json.h"
#include "core/value/json_reader.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

std::string causeOf(const TransportError& failure) {
    std::string text = failure.text();
    if (failure.cause) {
        text += text.find(failure.cause->sentence) == std::string::npos ? " (" + failure.cause->sentence + ')' : "";
        text += fmt::format("; if this is expected, add \"expect: failure == {}\"", failure.error.code());
    }
    return text;
}

}  // namespace

ChainAnswer chainAnswer(const SendResult& sent, const SchemaRegistry& registry) {
    const Exchange& exchange = *sent.exchange;
    ChainAnswer answer;
    answer.messages.request = bodyOf(sent.request);
    answer.messages.response = bodyOf(sent.response);
    answer.messages.header = NodeRef::root(sent.request).find("header").value_or(NodeRef());
    const double totalMs = timingOf(exchange.times).totalMs;
    if (exchange.response && totalMs >= 0) {
        answer.messages.latencyMs = totalMs;
    }
    if (exchange.failure) {
        answer.missing = causeOf(*exchange.failure);
        answer.messages.failure = exchange.failure->error.code();
    }
    for (const ErrorFinding& finding : exchange.errors.findings) {
        answer.errors.push_back(fmt::format("response.{} is {}", finding.path, registry.errorName(finding.code)));
    }
    if (sent.response != nullptr && sent.response->hasErrors()) {
        answer.faults.push_back("malformed response" +
                                (exchange.malformed ? ": " + diagnosticLine(*exchange.malformed) : std::string()));
    } else if (exchange.unread > 0) {
        answer.faults.push_back(fmt::format("{} bytes of the response were not decoded", exchange.unread));
    }
    for (const Diagnostic& note : exchange.notes) {
        if (note.id == MessageId::CorrelationOutOfOrder) {
            answer.faults.push_back(note.text());
        }
    }
    answer.remarks = sent.remarks;
    return answer;
}

}  // namespace brokerscope
