#include "ui/pages/traffic/models/exchange_digest.h"

#include "core/base/strings/control_characters.h"
#include "core/capture/identify/exchange_cause.h"
#include "core/exchange/summary/info_template.h"

namespace brokerscope {

ExchangeDigest exchangeDigest(const SchemaRegistry& registry, const Exchange& exchange, const Limits& limits) {
    if (exchange.saslMechanism) {
        return {};
    }
    const auto response = responseTree(registry, exchange, {}, limits);
    const InfoLine info =
        infoWithCause(registry, exchange, {requestTree(registry, exchange, {}, limits), response}, limits);
    // A limit or a missing definition may have stopped the decoding.
    const auto fault =
        !info.hasCause && response != nullptr && response->hasErrors() ? firstFault(response) : std::nullopt;
    std::string text = fault ? faultText(*fault, *response) : "";
    addInfoPart(text, " · ", info.text);
    return {QString::fromStdString(escapedControls(text, LineBreaks::Escaped)), info.hasCause};
}

}  // namespace brokerscope
