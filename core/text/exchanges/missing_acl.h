#pragma once

#include "core/exchange/exchange.h"

#include <string>

namespace brokerscope {

// The ACLs that the authorization errors of a response stand for, as Apache Kafka's authorizer wants them, each once:
// "Metadata needs DESCRIBE on topic payments". No response names both operation and resource. Nothing for other errors,
// which costs no decoding, and for APIs that the table lacks.
std::vector<std::string> missingAcls(const SchemaRegistry& registry, const Exchange& exchange,
                                     const SchemaChoice& choice = {}, const Limits& limits = {});

}  // namespace brokerscope
