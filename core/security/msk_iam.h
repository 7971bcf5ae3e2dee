#pragma once

#include "core/security/aws_credentials.h"
#include "core/security/oauth_bearer.h"

namespace brokerscope {

// Amazon MSK's IAM authentication: Signature Version 4 of "GET /?Action=kafka-cluster:Connect" for the service
// kafka-cluster, valid for 15 minutes from `nowMs` (since 1970).

// The mechanism AWS_MSK_IAM, which signs the broker's host name.
std::unique_ptr<SaslMechanism> mskIamMechanism(const AwsCredentials& credentials, const std::string& region,
                                               const std::string& host, std::int64_t nowMs);

// The token for OAUTHBEARER: the signed URL of kafka.REGION.amazonaws.com.
BearerToken mskIamBearerToken(const AwsCredentials& credentials, const std::string& region, std::int64_t nowMs);

}  // namespace brokerscope
