#include "ui/pages/traffic/models/traffic_client.h"

#include "core/base/strings/text_scan.h"
#include "core/exchange/summary/experiment.h"
#include "core/exchange/summary/rebuilt_exchange.h"
#include "core/text/formats/assignment_text.h"

namespace brokerscope {

TrafficClient TrafficClient::of(const Exchange& exchange) {
    if (isExperiment(exchange)) {
        return {.isCompose = true, .clientId = {}};
    }
    return {.isCompose = false, .clientId = std::string(clientIdOf(exchange))};
}

QString TrafficClient::name() const {
    constexpr std::size_t kMaxNameBytes = 200;
    if (isCompose) {
        return tr("Compose");
    }
    if (clientId.empty()) {
        return tr("(no client ID)");
    }
    return QString::fromStdString(escapedName(leadingCharacters(clientId, kMaxNameBytes)));
}

}  // namespace brokerscope
