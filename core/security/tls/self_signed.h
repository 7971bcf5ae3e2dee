#pragma once

#include "core/base/error.h"

#include <string>
#include <vector>

namespace brokerscope {

struct SelfSigned {
    std::string certificatePem;
    std::string keyPem;  // not encrypted
};

// A new P-256 key and a server certificate for these host names and IP addresses, valid for 30 days. Empty names are
// skipped. Errors: BadConfig.
Result<SelfSigned> makeSelfSigned(const std::vector<std::string>& hosts);

}  // namespace brokerscope
