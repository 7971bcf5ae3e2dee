#include "core/workbench/connecting/failure_cause.h"

#include "core/capture/identify/exchange_cause.h"
#include "core/exchange/brokers/cluster_identity.h"
#include "core/exchange/summary/malformed_exchange.h"
#include "core/schema/definitions/api_keys.h"
#include "core/security/security_error.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace brokerscope {
namespace {

struct TransportCause {
    MessageId id;
    const char* code;
    const char* nextStep;
};

constexpr const char* kCheckAddresses = "Enter the bootstrap servers as host:port, separated by commas.";
constexpr auto kTransportCauses = std::to_array<TransportCause>({
    {MessageId::HostUnknown, "UNKNOWN_HOST", "Check the spelling and the VPN, or map the address (--resolve)."},
    {MessageId::ConnectRefused, "CONNECTION_REFUSED",
     "Check that the broker is running and that its listeners setting includes this port."},
    {MessageId::TimedOut, "TIMEOUT", "Check firewalls, security groups and the VPN, or allow more time (--timeout)."},
    {MessageId::InvalidValue, "BAD_CONFIG", kCheckAddresses},
    {MessageId::Other, "BAD_CONFIG", kCheckAddresses},
});

// An alert record: type 21, version 3.x. Its number differs between brokers.
bool gotTlsAlert(const std::shared_ptr<const Exchange>& exchange) {
    return exchange->response != nullptr && asText(*exchange->response).starts_with("\x15\x03");
}

std::string adviceOfHint(const std::string& hint) {
    return hint.empty() ? hint : "Check the encoding: " + hint;
}

}  // namespace

std::shared_ptr<const Exchange> malformedVersions(const std::vector<std::shared_ptr<const Exchange>>& exchanges) {
    const auto last =
        std::find_if(exchanges.rbegin(), exchanges.rend(), [](const auto& one) { return !one->isOutage(); });
    if (last == exchanges.rend()) {
        return nullptr;
    }
    const Exchange& exchange = **last;
    const bool hasBadResponse = exchange.response != nullptr && !exchange.failure && isMalformed(exchange);
    return exchange.apiKey == api_key::kApiVersions && hasBadResponse ? *last : nullptr;
}

std::string encodingAdvice(const Exchange& versions) {
    return adviceOfHint(responseHint(SchemaRegistry::embedded(), versions, {}, {}));
}

FailureCause failureCause(const Error& error, const std::vector<std::shared_ptr<const Exchange>>& exchanges) {
    if ((isSecurityError(error.id) || isMismatch(error)) && error.arguments.size() >= 2) {
        return {std::string(error.code()), error.arguments[0], error.arguments[1]};
    }
    if (const auto known = std::ranges::find(kTransportCauses, error.id, &TransportCause::id);
        known != kTransportCauses.end()) {
        return {known->code, error.text(), known->nextStep};
    }
    if (std::ranges::any_of(exchanges, gotTlsAlert)) {
        return {std::string(kTlsRequired), error.text(),
                "This listener requires TLS: set security.protocol to SSL or SASL_SSL."};
    }
    if (const auto versions = malformedVersions(exchanges)) {
        if (std::string advice = encodingAdvice(*versions); !advice.empty()) {
            return {"NOT_KAFKA", error.text(), std::move(advice)};
        }
    }
    return {"NOT_KAFKA", error.text(), "Check the port, and any proxy or port forward in front of it."};
}

FailureCause failureCause(const MetadataFailure& failure) {
    FailureCause cause{"METADATA_UNAVAILABLE", failure.error.text(), "Check how the broker handles Metadata."};
    if (failure.error.id == MessageId::ConnectionClosed) {
        cause.message = failure.address.toString() + " closed the connection without a response";
    }
    const bool namesRequest = failure.error.id == MessageId::Other || failure.error.id == MessageId::TimedOut;
    if (failure.exchange != nullptr && !namesRequest) {
        const bool isMetadata = failure.exchange->apiKey == api_key::kMetadata;
        cause.message = fmt::format("{} v{}: {}", isMetadata ? "Metadata" : "DescribeCluster",
                                    failure.exchange->apiVersion.value_or(0), cause.message);
    }
    if (failure.error.id == MessageId::TimedOut) {
        cause.code = "TIMEOUT";
        cause.nextStep = "ApiVersions works. Check how the broker handles Metadata, or allow more time (--timeout).";
    } else if (failure.error.id == MessageId::ConnectionClosed) {
        cause.nextStep = "ApiVersions works. Check the broker's log for this request.";
    } else if (failure.error.id == MessageId::Other || failure.error.id == MessageId::NoCommonVersion) {
        cause.nextStep = "Clients need Metadata (API key 3) to find brokers and topics.";
    }
    if (!failure.hint.empty()) {
        cause.nextStep = adviceOfHint(failure.hint);
    }
    return cause;
}

}  // namespace brokerscope
