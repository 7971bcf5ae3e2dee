#pragma once

#include "core/security/refusals/config_review.h"

// What the Java client refuses. Each rule was observed with the client of Kafka 4.4.0.
namespace brokerscope {

// For a properties file that the client, or one of Kafka's tools, loads as it is.
std::vector<ClientRefusal> javaRefusals(const ConfigReview& review);
// Only what a framework passes on unchanged: sasl.jaas.config, and the mechanism beside it.
std::vector<ClientRefusal> javaLoginRefusals(const ConfigReview& review);

}  // namespace brokerscope
