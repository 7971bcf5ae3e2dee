#include "core/security/registry_settings.h"

#include "core/base/strings/ascii.h"
#include "core/security/config_text.h"
#include "core/security/security_error.h"

namespace brokerscope {

namespace {

// Confluent's client takes the pool of the brokers' login, but not its logical cluster.
std::string inheritedIdentityPool(const ClientConfig& config) {
    constexpr std::string_view kPrefix = "identityPoolId=";
    for (const std::string& extension : splitList(config.text("sasl.oauthbearer.extensions"), ",")) {
        if (extension.starts_with(kPrefix)) {
            return extension.substr(kPrefix.size());
        }
    }
    return {};
}

Result<void> readRegistryLogin(const ClientConfig& config, RegistrySettings& settings) {
    const std::string basic = asciiLowered(config.text("basic.auth.credentials.source", "USER_INFO"));
    const std::string bearer = asciiLowered(
        config.text("bearer.auth.credentials.source", config.text("bearer.auth.token").empty() ? "" : "STATIC_TOKEN"));
    if (basic != "url" && basic != "user_info" && basic != "sasl_inherit" && !basic.empty()) {
        return securityError(MessageId::BadConfig,
                             config.find("basic.auth.credentials.source")->origin + " is not supported",
                             "Use URL, USER_INFO or SASL_INHERIT.");
    }
    settings.userInfo = basic == "sasl_inherit" ? config.text("sasl.username") + ':' + config.text("sasl.password")
                        : basic == "url"        ? ""
                                                : config.text("basic.auth.user.info");
    if (bearer.empty()) {
        return {};
    }
    const auto text = [&](const std::string& own, const std::string& ofSasl) {
        return config.text("bearer.auth." + own,
                           bearer == "sasl_oauthbearer_inherit" ? config.text("sasl.oauthbearer." + ofSasl) : "");
    };
    OAuthSettings& oauth = settings.bearer.emplace().oauth;
    oauth.token = bearer == "oauthbearer" ? "" : text("token", "token");
    oauth.endpoint = text("issuer.endpoint.url", "token.endpoint.url");
    oauth.clientId = text("client.id", "client.id");
    oauth.clientSecret = text("client.secret", "client.secret");
    oauth.scope = text("scope", "scope");
    oauth.endpointCaFile = config.text("https.ca.location");
    oauth.endpointCaPem = config.text("https.ca.pem");
    oauth.endpointCaPassword = config.text("https.ca.password");
    if (oauth.token.empty() && oauth.endpoint.empty()) {
        return securityError(MessageId::BadConfig, "The bearer token has no source",
                             "Set bearer.auth.token or bearer.auth.issuer.endpoint.url.");
    }
    const std::string pool = bearer == "sasl_oauthbearer_inherit" ? inheritedIdentityPool(config) : "";
    settings.headers = {{"target-sr-cluster", config.text("bearer.auth.logical.cluster")},
                        {"Confluent-Identity-Pool-Id", config.text("bearer.auth.identity.pool.id", pool)}};
    return {};
}

}  // namespace

Result<RegistrySettings> registrySettings(const ClientConfig& config) {
    for (const auto& [key, entry] : config.entries()) {
        if (isRegistryKey(key) && config.isUnresolved(key)) {
            return securityError(MessageId::BadConfig, entry.origin + " refers to a value that cannot be read",
                                 "Check its file or environment variable.");
        }
    }
    const auto ssl = [&config](const std::string& key, const char* fallback = "") {
        return config.text("schema.registry.ssl." + key, fallback);
    };
    RegistrySettings settings;
    settings.urls = splitList(config.text("schema.registry.url"), ", ");
    settings.tls.trust = {ssl("truststore.location"), ssl("truststore.certificates"), ssl("truststore.password")};
    settings.tls.identity = {ssl("keystore.location"), ssl("keystore.certificate.chain"), ssl("keystore.password")};
    settings.tls.key = {ssl("key.location"), ssl("keystore.key"), ssl("key.password")};
    const std::string check = asciiLowered(ssl("endpoint.identification.algorithm", "https"));
    settings.tls.verifyHostName = !check.empty() && check != "none";
    return readRegistryLogin(config, settings).transform([&settings] { return settings; });
}

}  // namespace brokerscope
