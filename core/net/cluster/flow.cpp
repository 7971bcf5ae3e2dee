#include "core/net/cluster/flow.h"

#include "core/schema/definitions/api_keys.h"

#include <algorithm>

namespace brokerscope {

std::optional<TransportError> failureOf(const AnsweredResult& result) {
    if (!result) {
        return result.error();
    }
    const auto failed = failureOf(**result);
    return failed ? failed : refusalOf(**result);
}

std::optional<TransportError> refusalOf(const Exchange& exchange) {
    if (exchange.apiKey != api_key::kMetadata && exchange.apiKey != api_key::kDescribeCluster) {
        return std::nullopt;
    }
    const auto top = std::ranges::find(exchange.errors.findings, "errorCode", &ErrorFinding::path);
    if (top == exchange.errors.findings.end()) {
        return std::nullopt;
    }
    const SchemaRegistry& names = SchemaRegistry::embedded();
    return TransportError{{MessageId::RequestRefused,
                           {exchange.broker.toString(), names.api(*exchange.apiKey)->name, names.errorName(top->code)},
                           std::nullopt,
                           {}},
                          std::nullopt};
}

bool isOfResponse(const TransportError& failure) {
    return failure.error.id == MessageId::AnswerMalformed || failure.error.id == MessageId::RequestRefused;
}

bool fallBack(const SchemaRegistry& registry, const BrokerVersions* versions, const SchemaChoice& choice,
              const AnsweredResult& result) {
    const auto failed = result ? failureOf(**result) : std::nullopt;
    if (!failed || failed->error.id != MessageId::AnswerMalformed || versions == nullptr ||
        versions->fallbacks == nullptr) {
        return false;
    }
    const Exchange& exchange = **result;
    if (!exchange.apiKey || !exchange.apiVersion ||
        (exchange.malformed && exchange.malformed->id == MessageId::LimitExceeded)) {
        return false;
    }
    const ApiUsability api = apiUsability(registry, *versions, *exchange.apiKey, choice);
    return versions->fallbacks->lower(api, *exchange.apiVersion, api.usable.min, failed->error);
}

}  // namespace brokerscope
