#include "core/text/exchanges/exchange_json.h"
#include "core/capture/identify/exchange_cause.h"
#include "core/text/hint_text.h"

#include "core/capture/wire_size.h"
#include "core/codec/frame_layouts.h"
#include "core/codec/frame_size.h"
#include "core/exchange/document/nested_opener.h"
#include "core/exchange/document/record_sets.h"
#include "core/exchange/foreign_bytes.h"
#include "core/text/decode_answer.h"
#include "core/text/diagnostic_json.h"
#include "core/value/json_object.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

std::string codeName(const SchemaRegistry& registry, std::int16_t code) {
    const ErrorCodeInfo* info = registry.errorCode(code);
    return info != nullptr ? info->name : "unknown";
}

// Breaks in the sequences of a producer are remarked on the exchange, as far as they are known there.
bool isAmong(const std::vector<Diagnostic>& notes, const Diagnostic& remark) {
    return std::any_of(notes.begin(), notes.end(), [&remark](const Diagnostic& note) {
        return note.id == remark.id && note.arguments == remark.arguments;
    });
}

// A message of an exchange; its paths stand behind `prefix`.
struct SaidMessage {
    std::shared_ptr<const ValueTree> tree;
    std::shared_ptr<const ValueTree> request;  // that it answers; null: none
    std::string prefix;

    Diagnostic placed(Diagnostic remark) const {
        const std::string point = prefix.empty() || remark.path.empty() ? "" : ".";
        remark.path = prefix + point + remark.path;
        return remark;
    }
};

void addWithin(const ExchangeReading& reading, const ShownExchange& shown, const SaidMessage& message,
               ExchangeRemarks& said) {
    if (message.tree == nullptr) {
        return;
    }
    const NodeRef root = NodeRef::root(message.tree);
    for (Diagnostic& remark : recordSetsRemarks(root, reading.limits)) {
        said.isWithinGood = said.isWithinGood && remark.severity != Severity::Error;
        if (!isAmong(shown.exchange.notes, remark)) {
            said.remarks.push_back(message.placed(std::move(remark)));
        }
    }
    const NestedOpener opener(*reading.registry, reading.choice, reading.limits);
    NestedView nested{&opener, {}};
    nested.context.request = message.request != nullptr ? bodyNode(NodeRef::root(message.request)) : NodeRef();
    for (Diagnostic& remark : structureRemarks(bodyNode(root), nested)) {
        // Why bytes stay bytes is no news of the exchange.
        if (remark.severity != Severity::Note) {
            said.isWithinGood = said.isWithinGood && remark.severity != Severity::Error;
            said.remarks.push_back(message.placed(std::move(remark)));
        }
    }
}

std::string diagnosticsText(const ExchangeReading& reading, const ShownExchange& shown, const ExchangeRemarks& said) {
    std::string out;
    appendExchangeDiagnostics(out, said.remarks, *reading.registry, &shown.exchange);
    return out;
}

}  // namespace

std::string bodyJson(const ExchangeReading& reading, const std::shared_ptr<const ValueTree>& tree) {
    const NodeRef body = tree != nullptr ? bodyNode(NodeRef::root(tree)) : NodeRef();
    return body.isValid() ? toJson(body, reading.json) : "null";
}

std::string brokerJson(std::optional<std::int32_t> id, const Endpoint& endpoint) {
    std::string out;
    {
        JsonObject object(out);
        if (id) {
            object.add("id", int{*id});
        }
        object.add("host", endpoint.host);
        object.add("port", int{endpoint.port});
    }
    return out;
}

std::string timingJson(const ShownExchange& shown) {
    const ExchangeTiming timing = timingOf(shown.exchange.times);
    std::string out;
    {
        JsonObject object(out);
        const auto add = [&](std::string_view key, double milliseconds) {
            object.addJson(key, milliseconds < 0 ? "null" : fmt::format("{:.3f}", milliseconds));
        };
        if (!shown.isCaptured) {
            add("connectMs", timing.connectMs);
        }
        add("queuedMs", timing.queuedMs);
        add("sendMs", timing.sendMs);
        add("waitMs", timing.waitMs);
        add("receiveMs", timing.receiveMs);
    }
    return out;
}

ExchangeRemarks remarksWithin(const ExchangeReading& reading, const ShownExchange& shown) {
    ExchangeRemarks said;
    if (shown.isCaptured) {
        addWithin(reading, shown, {shown.request, nullptr, std::string(kRequestPath)}, said);
    }
    addWithin(reading, shown, {shown.response, shown.request, {}}, said);
    return said;
}

std::optional<Diagnostic> noFrameRemark(const Exchange& exchange) {
    if (!exchange.failure || !exchange.response || !isNoFrame(exchange.failure->error.id)) {
        return std::nullopt;
    }
    const Error& error = exchange.failure->error;
    const std::uint64_t size = std::min<std::uint64_t>(kFrameSizeBytes, exchange.responseBytes());
    return Diagnostic{Severity::Error, error.id, error.arguments, {BufferId::Main, 0, size}, "size"};
}

ExchangeRemarks exchangeRemarks(const ExchangeReading& reading, const ShownExchange& shown) {
    ExchangeRemarks said{shown.exchange.notes};
    const SaidMessage request{shown.request, nullptr, std::string(kRequestPath)};
    const SaidMessage response{shown.response, shown.request, {}};
    const auto addTree = [&said](const SaidMessage& message) {
        if (message.tree != nullptr) {
            for (const NodeDiagnostic& entry : message.tree->diagnostics) {
                said.remarks.push_back(message.placed(entry.diagnostic));
            }
        }
    };
    for (const Diagnostic& remark : shown.requestRemarks) {
        said.remarks.push_back(request.placed(remark));
    }
    addTree(request);
    // The tree of a request that was made here is that of its making, which remarks on nothing.
    if (const auto& malformed = shown.exchange.malformed;
        malformed && malformed->path.starts_with(kRequestPath) && !isAmong(said.remarks, *malformed)) {
        said.remarks.push_back(*malformed);
    }
    if (shown.isCaptured) {
        addWithin(reading, shown, request, said);
    }
    addTree(response);
    if (const auto remark = noFrameRemark(shown.exchange)) {
        said.remarks.push_back(*remark);
    }
    addWithin(reading, shown, response, said);
    return said;
}

std::string remarksJson(const ExchangeReading& reading, const ShownExchange& shown) {
    return diagnosticsText(reading, shown, exchangeRemarks(reading, shown));
}

std::string_view noResponseReason(const Exchange& exchange) {
    return exchange.saslMechanism ? "SASL token" : "acks=0";
}

std::string apiReferenceJson(const SchemaRegistry& registry, std::optional<std::int16_t> key,
                             std::optional<std::int16_t> version) {
    if (!key) {
        return "null";
    }
    const ApiInfo* api = registry.api(*key);
    std::string out;
    {
        JsonObject object(out);
        object.add("key", int{*key});
        if (api != nullptr) {
            object.add("name", api->name);
        } else {
            object.addNull("name");
        }
        object.add("version", version ? std::optional<std::int64_t>(*version) : std::nullopt);
    }
    return out;
}

std::string errorFindingsJson(const SchemaRegistry& registry, const std::vector<ErrorFinding>& findings) {
    std::string out;
    {
        JsonArray array(out);
        for (const ErrorFinding& finding : findings) {
            array.next();
            JsonObject object(out);
            object.add("path", finding.path);
            object.add("code", int{finding.code});
            object.add("name", codeName(registry, finding.code));
        }
    }
    return out;
}

std::string transportErrorJson(const TransportError& error) {
    std::string out;
    {
        JsonObject object(out);
        object.add("code", error.error.code());
        object.add("message", error.text());
        if (error.cause) {
            object.add("cause", error.cause->sentence);
            object.add("logLine", error.cause->logLine);
        }
    }
    return out;
}

bool addExchangeJson(JsonObject& object, const ExchangeReading& reading, const ShownExchange& shown) {
    const Exchange& exchange = shown.exchange;
    const ExchangeRemarks said = exchangeRemarks(reading, shown);
    object.addJson("api", apiReferenceJson(*reading.registry, exchange.apiKey, exchange.apiVersion));
    object.add("correlationId",
               exchange.correlationId ? std::optional<std::int64_t>(*exchange.correlationId) : std::nullopt);
    object.addJson("request", bodyJson(reading, shown.request));
    object.addJson("response", bodyJson(reading, shown.response));
    if (exchange.noResponseByDesign) {
        object.add("noResponse", noResponseReason(exchange));
    }
    if (exchange.failure) {
        object.addJson("error", transportErrorJson(*exchange.failure));
    }
    // Of what is shown, which may be the half of an answer.
    object.add("unread", shown.response != nullptr ? shown.response->unread : exchange.unread);
    object.addJson("diagnostics", diagnosticsText(reading, shown, said));
    object.addJson("errors", errorFindingsJson(*reading.registry, exchange.errors.findings));
    object.add("requestBytes", requestWireBytes(exchange));
    object.add("responseBytes", responseWireBytes(exchange));
    object.add("info", infoWithCause(*reading.registry, exchange, {shown.request, shown.response, !said.isWithinGood},
                                     reading.limits)
                           .text);
    object.addJson("timing", timingJson(shown));
    return said.isWithinGood;
}

}  // namespace brokerscope
