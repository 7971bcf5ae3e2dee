#include "core/exchange/summary/malformed_exchange.h"

#include "core/exchange/document/batch_checker.h"
#include "core/exchange/foreign_bytes.h"

#include <algorithm>

namespace brokerscope {

bool blamesEncoder(const Diagnostic& diagnostic) {
    return diagnostic.severity != Severity::Note && diagnostic.id != MessageId::LimitExceeded &&
           diagnostic.id != MessageId::UnknownApiKey && diagnostic.id != MessageId::UnknownVersion &&
           diagnostic.id != MessageId::NoVersions;
}

bool isMalformed(const Exchange& exchange) {
    if (!mayHaveMistake(exchange) ||
        std::ranges::count(exchange.notes, MessageId::ProxyBrokerSide, &Diagnostic::id) > 0) {
        return false;
    }
    if (exchange.malformed) {
        return blamesEncoder(*exchange.malformed);
    }
    if (exchange.failure && exchange.response != nullptr) {
        const MessageId failure = exchange.failure->error.id;
        return isNoFrame(failure) || failure == MessageId::CorrelationUnexpected;
    }
    return carriesBatches(exchange.apiKey.value_or(-1)) &&
           (exchange.requestDiagnostics > 0 || exchange.responseDiagnostics > 0);
}

bool mayHaveMistake(const Exchange& exchange) {
    const auto isSuspect = [](const Diagnostic& note) {
        return note.id == MessageId::RequestIncomplete || note.id == MessageId::CorrelationUnexpected;
    };
    return !exchange.saslMechanism &&
           (exchange.malformed || exchange.requestDiagnostics > 0 || exchange.responseDiagnostics > 0 ||
            (exchange.failure && exchange.response != nullptr) || std::ranges::any_of(exchange.notes, isSuspect));
}

bool isRequestSuspect(const Exchange& exchange) {
    const bool isResponseWorse = exchange.malformed && !exchange.malformed->path.starts_with(kRequestPath);
    return exchange.request != nullptr &&
           (exchange.response == nullptr || (exchange.requestDiagnostics > 0 && !isResponseWorse));
}

}  // namespace brokerscope
