#include "core/security/aws_credentials.h"

#include "core/base/strings/properties.h"
#include "core/security/config_text.h"
#include "core/security/security_error.h"

#include <algorithm>
#include <cstdlib>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <regex>

namespace brokerscope {
namespace {

std::string environmentOr(const char* name, const std::string& fallback = {}) {
    const char* value = std::getenv(name);
    return value != nullptr && *value != '\0' ? value : fallback;
}

AwsCredentials credentialsOfProfile(const std::string& file, const std::string& profile) {
    AwsCredentials credentials;
    bool isInProfile = false;
    for (const Property& line : parseProperties(file, PropertySyntax::Librdkafka)) {
        if (line.key.starts_with('[')) {
            isInProfile = line.key == '[' + profile + ']';
        } else if (isInProfile && line.key == "aws_access_key_id") {
            credentials.keyId = line.value;
        } else if (isInProfile && line.key == "aws_secret_access_key") {
            credentials.secret = line.value;
        } else if (isInProfile && line.key == "aws_session_token") {
            credentials.sessionToken = line.value;
        }
    }
    return credentials;
}

}  // namespace

Result<AwsCredentials> localAwsCredentials(const std::string& profile) {
    AwsCredentials credentials{environmentOr("AWS_ACCESS_KEY_ID"), environmentOr("AWS_SECRET_ACCESS_KEY"),
                               environmentOr("AWS_SESSION_TOKEN"), "the environment"};
    if (!profile.empty() || credentials.keyId.empty()) {
        const std::string name = profile.empty() ? environmentOr("AWS_PROFILE", "default") : profile;
        const std::string path = environmentOr(
            "AWS_SHARED_CREDENTIALS_FILE", environmentOr("HOME", environmentOr("USERPROFILE")) + "/.aws/credentials");
        const auto text = decodeConfigText(readSecurityFile(path).value_or(""), path);
        if (!text) {
            return std::unexpected(text.error());
        }
        credentials = credentialsOfProfile(*text, name);
        credentials.source = fmt::format("profile {} of {}", name, path);
    }
    if (credentials.keyId.empty() || credentials.secret.empty()) {
        return securityError(MessageId::BadConfig, "No AWS credentials found in " + credentials.source,
                             "Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. For SSO and roles, set "
                             "sasl.aws.credentials.command to \"aws configure export-credentials\".");
    }
    return credentials;
}

Result<AwsCredentials> awsCredentialsOfJson(std::string_view json, const std::string& source) {
    const nlohmann::json object = nlohmann::json::parse(json, nullptr, false);
    const auto text = [&object](const char* key) {
        const auto found = object.find(key);
        return found != object.end() && found->is_string() ? found->get<std::string>() : std::string();
    };
    AwsCredentials credentials{text("AccessKeyId"), text("SecretAccessKey"), text("SessionToken"), source};
    if (credentials.keyId.empty() || credentials.secret.empty()) {
        return securityError(MessageId::TokenEndpoint, "No AWS credentials found in the output of " + source,
                             "It must print JSON with AccessKeyId and SecretAccessKey.");
    }
    return credentials;
}

Result<std::string> awsRegion(const std::string& configured, const std::string& host) {
    // A name may have it anywhere, as in ….us-east-1.vpce.amazonaws.com. An earlier one is part of a cluster's name.
    static const std::regex s_region(
        R"(\b(?:[a-z]{2}|eusc-de)(?:-gov|-iso[a-z]?)?-(?:central|(?:north|south)(?:east|west)?|east|west)-\d\d?)");
    std::string region = environmentOr("AWS_REGION", environmentOr("AWS_DEFAULT_REGION"));
    for (std::sregex_iterator found(host.begin(), host.end(), s_region); found != std::sregex_iterator(); ++found) {
        region = found->str();
    }
    if (!configured.empty()) {
        return configured;
    }
    if (region.empty()) {
        return securityError(MessageId::BadConfig, "Cannot derive the AWS region from the host name " + host,
                             "Set sasl.aws.region or AWS_REGION.");
    }
    return region;
}

}  // namespace brokerscope
