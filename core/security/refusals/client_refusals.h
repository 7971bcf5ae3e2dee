#pragma once

#include "core/security/refusals/config_review.h"

namespace brokerscope {

// For the files that `config` was read from, as they are written. A file with keys that only Brokerscope has is no
// other client's, and one that may be Java's or librdkafka's counts only if both refuse it. Reads the key stores and
// truststores. Any thread.
std::vector<ClientRefusal> clientRefusals(const ClientConfig& config);

}  // namespace brokerscope
