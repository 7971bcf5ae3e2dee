#include "core/text/hint_text.h"

#include "core/capture/identify/hints.h"
#include "core/exchange/exchange.h"
#include "core/text/diagnostic_json.h"
#include "core/value/json_object.h"
#include <algorithm>

namespace brokerscope {

EncodingRepairs exchangeRepairs(const SchemaRegistry& registry, const Exchange& exchange) {
    if ((!exchange.apiKey && exchange.request == nullptr) || exchange.saslMechanism) {
        return {};
    }
    const auto request = requestTree(registry, exchange, {}, {});
    EncodingRepairs repairs = findSharedHints(registry, request);
    for (EncodingRepair& repair : repairs) {
        repair.path.insert(0, std::string(kRequestPath) + (repair.path.empty() ? "" : "."));
        repair.message.insert(0, "request, ");
    }
    std::ranges::move(
        findSharedHints(registry, responseTree(registry, exchange, {}, {}), responseLayoutFor(registry, request.get())),
        std::back_inserter(repairs));
    return repairs;
}

void appendHintJson(std::string& out, const EncodingRepair& hint) {
    JsonObject object(out);
    object.add("kind", hint.kind);
    object.add("offset", hint.span.offset);
    object.add("path", hint.path);
    object.add("message", hint.message);
}

void appendHintedDiagnostic(std::string& out, const Diagnostic& diagnostic, const EncodingRepairs& repairs) {
    appendDiagnosticJson(out, diagnostic);
    std::string hints;
    for (const EncodingRepair& repair : repairs) {
        if (repair.diagnostic.id == diagnostic.id && repair.diagnostic.span == diagnostic.span) {
            hints += hints.empty() ? "" : ",";
            appendHintJson(hints, repair);
        }
    }
    if (!hints.empty()) {
        out.insert(out.size() - 1, R"(,"hints":[)" + hints + ']');
    }
}

void appendHintedDiagnostics(std::string& out, std::span<const Diagnostic> diagnostics,
                             const EncodingRepairs& repairs) {
    JsonArray array(out);
    for (const Diagnostic& diagnostic : diagnostics) {
        array.next();
        appendHintedDiagnostic(out, diagnostic, repairs);
    }
}

void appendExchangeDiagnostics(std::string& out, std::span<const Diagnostic> diagnostics,
                               const SchemaRegistry& registry, const Exchange* exchange) {
    const bool searches = exchange != nullptr && std::ranges::any_of(diagnostics, mayHaveRepair);
    appendHintedDiagnostics(out, diagnostics, searches ? exchangeRepairs(registry, *exchange) : EncodingRepairs());
}

}  // namespace brokerscope
