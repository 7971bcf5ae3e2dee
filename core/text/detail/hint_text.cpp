#include "core/text/detail/hint_text.h"
#include "core/text/json_object.h"

#include "core/exchange/exchange.h"
#include "core/text/diagnostic_json.h"
#include "core/value/json_builder.h"
#include <algorithm>

namespace brokerscope {

EncodingRepairs exchangeRepairs(const SchemaRegistry& registry, const Exchange& exchange) {
    if (!exchange.apiKey || exchange.saslMechanism) {
        return {};
    }
    const auto request = requestTree(registry, exchange, {}, {});
    EncodingRepairs repairs = findRepairs(registry, request);
    for (EncodingRepair& repair : repairs) {
        repair.path.insert(0, std::string(kRequestPath) + (repair.path.empty() ? "" : "."));
        repair.message.insert(0, "request, ");
    }
    std::ranges::move(findResponseRepairs(registry, responseTree(registry, exchange, {}, {}), request.get()),
                      std::back_inserter(repairs));
    return repairs;
}

void appendHintedDiagnostic(std::string& out, const Diagnostic& diagnostic, const EncodingRepairs& repairs) {
    appendDiagnosticJson(out, diagnostic);
    std::string hints;
    for (const EncodingRepair& repair : repairs) {
        if (repair.diagnostic.id == diagnostic.id && repair.diagnostic.span == diagnostic.span) {
            hints += hints.empty() ? "" : ",";
            JsonObject hint(hints);
            hint.add("kind", repair.kind);
            hint.add("offset", repair.span.offset);
            hint.add("path", repair.path);
            hint.add("message", repair.message);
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
