#pragma once

#include "core/security/refusals/config_review.h"

namespace brokerscope {

// What librdkafka refuses, or kcat when it reads the file with -F. Each rule was observed with kcat 1.7.1.
std::vector<ClientRefusal> librdkafkaRefusals(const ConfigReview& review);

}  // namespace brokerscope
