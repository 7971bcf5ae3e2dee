#pragma once

#include "core/base/cancel_token.h"
#include "core/security/aws_credentials.h"
#include "core/security/oauth_bearer.h"

#include <chrono>

namespace brokerscope {

// These wait for a server, a process or the disk, for `timeout` at most, and read at most 1 MiB. Call them in a worker
// thread. Errors: TokenEndpoint, TokenExpired, BadConfig.
struct TokenWait {
    std::chrono::milliseconds timeout;
    CancelToken cancel;
};

// From the first source that `settings` has. `host`: the broker's, for the AWS region.
Result<BearerToken> obtainBearerToken(const SaslSettings& settings, const std::string& host, const TokenWait& wait);

Result<AwsCredentials> obtainAwsCredentials(const AwsSettings& settings, const TokenWait& wait);

}  // namespace brokerscope
