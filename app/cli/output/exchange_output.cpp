#include "app/cli/output/exchange_output.h"
#include "core/base/strings/counted.h"
#include "core/capture/identify/exchange_cause.h"
#include "core/text/hint_text.h"

#include "app/cli/output/record_set_output.h"
#include "app/cli/output/tree_output.h"
#include "app/cli/support/data_fault.h"
#include "core/base/hex.h"
#include "core/base/strings/control_characters.h"
#include "core/capture/wire_size.h"
#include "core/exchange/brokers/node_values.h"
#include "core/text/decode_answer.h"
#include "core/text/diagnostic_json.h"
#include "core/text/exchanges/cell_text.h"
#include "core/text/text_tree.h"
#include "core/value/json_object.h"
#include "core/value/json_text.h"
#include "core/value/json_writer.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

// `request` is the tree of what `tree` answers; null: it answers nothing. False where its records, or structures
// within it, are malformed.
bool printTree(const CommandContext& context, const std::shared_ptr<const ValueTree>& tree, const ShownParts& shown,
               const TopicNames* topicNames, const std::shared_ptr<const ValueTree>& request = nullptr) {
    const auto line = [&context](std::string_view text) { context.line(text); };
    ReadableOptions readable = context.readable();
    readable.topicNames = topicNames;
    const NodeRef root = NodeRef::root(tree);
    const NestedOpener opener(context.registry(), context.choice(), context.limits);
    NestedView nested{&opener, {}};
    nested.context.request = request != nullptr ? bodyNode(NodeRef::root(request)) : NodeRef();
    if (shown.hex) {
        const CheckedRecords records = checkRecordSets(context, root);
        printAnnotated(context, root, nested, records);
        return records.isGood;
    }
    const bool areStructuresGood = writeTree(root, readable, line, nested);
    return printRecordSets(context, root, topicNames, nested.context.request) && areStructuresGood;
}

// Who failed, and what came of it; null: nobody is known.
void addAttempt(JsonObject& object, std::string& out, const Exchange* failed) {
    object.addJson("broker", failed != nullptr ? brokerJson(failed->brokerId, failed->broker) : "null");
    if (failed != nullptr && failed->response != nullptr) {
        object.add("received", toHex(*failed->response));
    } else {
        object.addNull("received");
    }
    std::vector<Diagnostic> said = failed != nullptr ? failed->notes : std::vector<Diagnostic>();
    if (failed != nullptr && failed->malformed) {
        said.push_back(*failed->malformed);
    }
    if (const auto remark = failed != nullptr ? noFrameRemark(*failed) : std::nullopt) {
        said.push_back(*remark);
    }
    object.addKey("diagnostics");
    appendExchangeDiagnostics(out, said, SchemaRegistry::embedded(), failed);
}

// "error", and what came of the exchanges that failed with it.
void addFailure(JsonObject& object, std::string& out, const Error& error, const FailedExchanges& failed) {
    const auto telling = std::ranges::find_if(failed, [](const auto& each) { return each->response != nullptr; });
    const auto first = telling != failed.end() ? telling : failed.begin();
    const Exchange* const shown = first != failed.end() ? first->get() : nullptr;
    const auto why = failed.size() == 1 ? failureOf(*shown) : std::nullopt;
    object.addJson("error", transportErrorJson({error, why ? why->cause : std::nullopt}));
    addAttempt(object, out, shown);
    if (failed.size() < 2) {
        return;
    }
    object.addKey("attempts");
    JsonArray array(out);
    for (const std::shared_ptr<const Exchange>& each : failed) {
        array.next();
        JsonObject attempt(out);
        attempt.addJson("error", transportErrorJson(*failureOf(*each)));
        addAttempt(attempt, out, each.get());
    }
}

}  // namespace

ExchangeReading readingOf(const CommandContext& context) {
    return {&context.registry(), context.choice(), context.limits, context.json()};
}

std::string exchangeHeading(const CommandContext& context, const Exchange& exchange, std::string_view who) {
    std::string what = exchange.isOutage() ? "connect" : "request";
    if (exchange.apiKey) {
        const ApiInfo* api = context.registry().api(*exchange.apiKey);
        what = api != nullptr ? api->name : fmt::format("API {}", *exchange.apiKey);
        what += fmt::format(" v{}", exchange.apiVersion.value_or(-1));
    }
    std::string line = fmt::format("{}, {}", what, who);
    if (exchange.correlationId) {
        line += fmt::format(", correlation id {}", *exchange.correlationId);
    }
    return line + fmt::format(", {} sent, {} received", counted(requestWireBytes(exchange), "byte"),
                              responseWireBytes(exchange));
}

void printOutcome(const CommandContext& context, const Exchange& exchange, std::string_view indent,
                  std::initializer_list<const ValueTree*> printed) {
    const auto isPrinted = [&printed](const Diagnostic& note) {
        return std::any_of(printed.begin(), printed.end(), [&note](const ValueTree* tree) {
            return tree != nullptr &&
                   std::any_of(tree->diagnostics.begin(), tree->diagnostics.end(), [&note](const NodeDiagnostic& each) {
                       return each.diagnostic.id == note.id && each.diagnostic.arguments == note.arguments;
                   });
        });
    };
    const auto isFailure = [&exchange](const Diagnostic& note) {
        return exchange.failure && note.id == exchange.failure->error.id &&
               note.arguments == exchange.failure->error.arguments;
    };
    const auto line = [&](std::string_view text) { context.line(fmt::format("{}{}", indent, text)); };
    if (exchange.noResponseByDesign) {
        line(fmt::format("no response expected ({})", noResponseReason(exchange)));
    }
    for (const Diagnostic& note : exchange.notes) {
        if (!isPrinted(note) && !isFailure(note)) {
            line("! " + (note.span.length > 0 ? diagnosticLine(note) : problemLine(note)));
        }
    }
    // Why a broker closed the connection says it better.
    const bool isExplained = exchange.failure && exchange.failure->cause;
    if (exchange.malformed && !isExplained && !isPrinted(*exchange.malformed)) {
        line("! " + diagnosticLine(*exchange.malformed));
    }
    if (exchange.failure) {
        line("! " + errorLine(exchange.failure->error));
        if (exchange.failure->cause && !exchange.failure->cause->logLine.empty()) {
            line("  look in the broker's log for: " + exchange.failure->cause->logLine);
        }
    }
    for (const ErrorFinding& finding : exchange.errors.findings) {
        line(fmt::format("error {}: {}", finding.path, context.registry().errorName(finding.code)));
    }
}

std::string unreachedJson(const Error& error, const FailedExchanges& failed) {
    std::string out;
    {
        JsonObject object(out);
        addFailure(object, out, error, failed);
    }
    return out;
}

std::string unsentJson(const CommandContext& context, const MeantRequest& meant, const Error& error,
                       const FailedExchanges& failed) {
    std::string out;
    {
        JsonObject object(out);
        object.addJson("api", apiReferenceJson(context.registry(), meant.apiKey, meant.version));
        object.addNull("correlationId");
        object.addNull("request");
        object.addNull("response");
        addFailure(object, out, error, failed);
        addWriteOutcome(object, writeOutcomeWithoutResult(meant.isWrite, false));
    }
    return out;
}

void addWriteOutcome(JsonObject& object, WriteOutcome outcome) {
    if (outcome != WriteOutcome::None) {
        object.add("writeOutcome", writeOutcomeName(outcome));
    }
}

void printWriteOutcome(const CommandContext& context, WriteOutcome outcome, std::string_view indent) {
    if (outcome != WriteOutcome::None) {
        context.line(fmt::format("{}{}", indent, writeOutcomeText(outcome)));
    }
}

Diagnostic unaskedRemark(const Exchange& exchange) {
    return {Severity::Error,
            MessageId::AnswerUnasked,
            {exchange.broker.toString(), std::to_string(exchange.responseBytes())},
            {BufferId::Main, 0, exchange.responseBytes()},
            {}};
}

std::string unaskedJson(const CommandContext& context, const Exchange& exchange) {
    std::vector<Diagnostic> said{unaskedRemark(exchange)};
    said.insert(said.end(), exchange.notes.begin(), exchange.notes.end());
    std::string out;
    {
        JsonObject object(out);
        object.addJson("broker", brokerJson(exchange.brokerId, exchange.broker));
        object.addJson("api", apiReferenceJson(context.registry(), exchange.apiKey, exchange.apiVersion));
        object.add("correlationId",
                   exchange.correlationId ? std::optional<std::int64_t>(*exchange.correlationId) : std::nullopt);
        object.addNull("request");
        object.addNull("response");
        object.add("received", toHex(*exchange.response));
        object.addKey("diagnostics");
        appendDiagnosticsJson(out, said);
        object.addJson("errors", "[]");
        object.add("requestBytes", std::uint64_t{0});
        object.add("responseBytes", exchange.responseBytes());
    }
    return out;
}

ExchangeJson exchangeJson(const CommandContext& context, const SendResult& sent) {
    ExchangeJson json;
    {
        JsonObject object(json.text);
        object.addJson("broker", brokerJson(sent.broker.id, sent.exchange->broker));
        json.areRecordsGood = addExchangeJson(object, readingOf(context),
                                              {*sent.exchange, sent.request, sent.response, false, sent.remarks});
        addWriteOutcome(object, writeOutcomeOf(context.registry(), sent));
    }
    return json;
}

bool printExchangeJson(const CommandContext& context, const SendResult& sent) {
    const ExchangeJson json = exchangeJson(context, sent);
    context.line(json.text);
    return json.areRecordsGood;
}

bool printExchange(const CommandContext& context, const SendResult& sent, const ShownParts& shown) {
    bool isGood = true;
    const Exchange& exchange = *sent.exchange;
    const std::string id = sent.broker.id >= 0 ? fmt::format("broker {} ", sent.broker.id) : "";
    context.line(exchangeHeading(context, exchange, id + exchange.broker.toString()));
    if (!sent.routing.empty()) {
        context.line(escapedControls(sent.routing, LineBreaks::Escaped));
    }
    if (const std::string info =
            infoWithCause(context.registry(), exchange, {sent.request, sent.response}, context.limits).text;
        !info.empty()) {
        context.line(escapedControls(info, LineBreaks::Escaped));
    }
    if (sent.response != nullptr) {
        for (const std::string& message : brokerErrorMessages(bodyOf(sent.response), exchange.errors)) {
            context.line("broker's message: " + escapedControls(message, LineBreaks::Escaped));
        }
    }
    const bool printsRequest = shown.request && sent.request != nullptr;
    if (printsRequest) {
        isGood = printTree(context, sent.request, shown, exchange.topicNames.get());
    }
    const bool printsResponse = (shown.response || (shown.hex && !shown.request)) && sent.response != nullptr;
    if (printsResponse) {
        isGood = printTree(context, sent.response, shown, exchange.topicNames.get(), sent.request) && isGood;
    }
    printOutcome(context, exchange, {},
                 {printsRequest ? sent.request.get() : nullptr, printsResponse ? sent.response.get() : nullptr});
    if (!isGood || statusOf(sent) != kDone) {
        printHints(context, exchange);
    }
    printWriteOutcome(context, writeOutcomeOf(context.registry(), sent));
    if (shown.timing) {
        const ExchangeTiming timing = timingOf(exchange.times);
        const auto milliseconds = [](double value) {
            return value < 0 ? std::string("-") : fmt::format("{:.3f}", value);
        };
        context.line(fmt::format("connect {} ms, queued {} ms, send {} ms, wait {} ms, receive {} ms",
                                 milliseconds(timing.connectMs), milliseconds(timing.queuedMs),
                                 milliseconds(timing.sendMs), milliseconds(timing.waitMs),
                                 milliseconds(timing.receiveMs)));
    }
    return isGood;
}

int statusOf(const SendResult& sent) {
    if (sent.exchange->failure) {
        return kNoAnswer;
    }
    const bool isReadWhole = sent.response == nullptr || !holdsFault(*sent.response);
    return !isReadWhole || holdsFault(*sent.exchange) || isRefused(sent.remarks) ? kDataError : kDone;
}

void printHints(const CommandContext& context, const Exchange& exchange) {
    for (const EncodingRepair& repair : exchangeRepairs(context.registry(), exchange)) {
        context.line("hint: " + repair.message);
    }
}

}  // namespace brokerscope
