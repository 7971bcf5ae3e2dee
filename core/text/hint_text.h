#pragma once

#include "core/capture/identify/encoding_repair.h"
#include "core/exchange/exchange.h"
#include <span>

namespace brokerscope {

// Of both its messages; the paths and texts of the request's start with "request". A request that was composed here is
// read from its bytes. Any thread.
EncodingRepairs exchangeRepairs(const SchemaRegistry& registry, const Exchange& exchange);
// {"kind","offset","path","message"}
void appendHintJson(std::string& out, const EncodingRepair& hint);
// As appendDiagnosticJson(), with "hints" if any of the repairs explains it.
void appendHintedDiagnostic(std::string& out, const Diagnostic& diagnostic, const EncodingRepairs& repairs);
void appendHintedDiagnostics(std::string& out, std::span<const Diagnostic> diagnostics, const EncodingRepairs& repairs);
// The same for diagnostics of an exchange, which may be null. It searches only if one of them may have a repair.
void appendExchangeDiagnostics(std::string& out, std::span<const Diagnostic> diagnostics,
                               const SchemaRegistry& registry, const Exchange* exchange);

}  // namespace brokerscope
