#include "core/net/cluster/bootstrap_failure.h"

#include "core/exchange/brokers/cluster_identity.h"
#include "core/security/security_error.h"

#include <algorithm>

namespace brokerscope {

TransportError bootstrapFailure(const std::vector<AddressFailure>& failures) {
    const auto refused = std::ranges::find_if(failures, [](const AddressFailure& one) {
        return isSecurityError(one.error.error.id) || isMismatch(one.error.error);
    });
    if (refused != failures.end()) {
        return refused->error;
    }
    if (failures.size() == 1) {
        return failures.front().error;
    }
    std::string reasons;
    for (const auto& [address, error] : failures) {
        const std::string text = error.text();
        const bool saysAddress = text.find(address.toString()) != std::string::npos;
        reasons += (reasons.empty() ? "" : "; ") + (saysAddress ? text : address.toString() + ": " + text);
    }
    return {{MessageId::NoBroker,
             {failures.empty() ? "an empty address list" : "the cluster (" + reasons + ')'},
             std::nullopt,
             {}},
            std::nullopt};
}

}  // namespace brokerscope
