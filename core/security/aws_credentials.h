#pragma once

#include "core/base/error.h"

#include <string>
#include <string_view>

namespace brokerscope {

struct AwsCredentials {
    std::string keyId;
    std::string secret;
    std::string sessionToken;  // empty: none
    std::string source;        // for messages
};

// From AWS_ACCESS_KEY_ID and its siblings unless a profile is named; else from the shared credentials file, by that
// profile, $AWS_PROFILE or "default". No metadata service is ever asked. Waits for the disk. Errors: BadConfig.
Result<AwsCredentials> localAwsCredentials(const std::string& profile);

// From the JSON that a credential_process prints. Errors: TokenEndpoint.
Result<AwsCredentials> awsCredentialsOfJson(std::string_view json, const std::string& source);

// `configured`, else the one in an MSK broker's name, else $AWS_REGION or $AWS_DEFAULT_REGION. Errors: BadConfig.
Result<std::string> awsRegion(const std::string& configured, const std::string& host);

}  // namespace brokerscope
