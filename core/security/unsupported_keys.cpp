#include "core/security/unsupported_keys.h"

#include "core/base/strings/ascii.h"
#include "core/security/config_text.h"

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

// The lists are separated by blanks.
struct UnsupportedKeys {
    std::string_view prefixes;
    std::string_view reason;
    std::string_view neutralValues = {};  // Kafka's classes without kSecurityPackage
};

constexpr std::string_view kSecurityPackage = "org.apache.kafka.common.security.";
constexpr std::string_view kOtherGrantReason =
    "Only the client_credentials grant with a client secret is built in: remove the setting, and get the token with "
    "sasl.oauthbearer.token.command.";
constexpr std::string_view kJavaClassReason =
    "Java classes cannot be run here: remove the setting, and configure the stores and credentials directly.";
constexpr std::string_view kUnsecuredClaimsReason =
    "An unsecured token has only a subject (sub), a scope and extensions: get other tokens with "
    "sasl.oauthbearer.token.command.";

// The first match counts.
constexpr auto kUnsupportedKeys = std::to_array<UnsupportedKeys>({
    {"security.providers", kJavaClassReason},
    {"ssl.engine.factory.class", kJavaClassReason, "ssl.DefaultSslEngineFactory ssl.CommonNameLoggingSslEngineFactory"},
    {"sasl.login.class", kJavaClassReason,
     "authenticator.DefaultLogin kerberos.KerberosLogin oauthbearer.internals.OAuthBearerRefreshingLogin"},
    {"ssl.engine.location", "OpenSSL engines are not loaded: use a key from a file."},
    {"ssl.crl.location", "Revocation lists are not checked: remove the setting to connect without that check."},
    {"ssl.curves.list ssl.sigalgs.list", "Remove it, or set Groups and SignatureAlgorithms in openssl.cnf."},
    {"ssl.ca.certificate.stores", "Only Windows' Root store is read: export the CA, and set ssl.ca.location.", "Root"},
    {"sasl.oauthbearer.grant.type sasl.jaas.oauth.client.credentials.grant.type", kOtherGrantReason,
     "client_credentials"},
    {"sasl.oauthbearer.jwt.retriever.class", kOtherGrantReason,
     "oauthbearer.DefaultJwtRetriever oauthbearer.ClientCredentialsJwtRetriever oauthbearer.FileJwtRetriever"},
    {"sasl.oauthbearer.assertion. sasl.jaas.oauth.client.assertion sasl.jaas.oauth.refresh.token "
     "sasl.jaas.oauth.password.grant. sasl.jaas.ssl.key",
     kOtherGrantReason},
    {"sasl.oauthbearer.metadata.authentication.type",
     "Metadata services are never contacted: remove the setting, and get the token with "
     "sasl.oauthbearer.token.command.",
     "none"},
    {"sasl.jaas.oauth.access.token.location", "Set sasl.oauthbearer.token.endpoint.url to the file: URL instead."},
    {"sasl.oauthbearer.config.principalClaimName sasl.jaas.unsecuredLoginPrincipalClaimName", kUnsecuredClaimsReason,
     "sub"},
    {"sasl.oauthbearer.config.scopeClaimName sasl.jaas.unsecuredLoginScopeClaimName", kUnsecuredClaimsReason, "scope"},
    {"sasl.oauthbearer.config. sasl.jaas.unsecuredLogin", kUnsecuredClaimsReason},
    {"sasl.jaas.isInitiator", "A client must be the initiator: remove the option, or set it to true.", "true"},
    {"sasl.jaas.useFirstPass sasl.jaas.tryFirstPass", "Kerberos passwords are not used: run kinit, or set keyTab.",
     "false"},
    {"sasl.jaas.awsRole sasl.jaas.awsStsRegion", "Roles are not assumed here: remove the option, and get the role's "
                                                 "credentials with sasl.aws.credentials.command."},
});

}  // namespace

std::optional<std::string_view> refusalReason(std::string_view key, std::string_view value) {
    if (value.empty()) {
        return std::nullopt;
    }
    value.remove_prefix(value.starts_with(kSecurityPackage) ? kSecurityPackage.size() : 0);
    const auto isPrefix = [key](const std::string& prefix) { return key.starts_with(prefix); };
    const auto isValue = [value](const std::string& neutral) { return equalIgnoringCase(neutral, value); };
    for (const UnsupportedKeys& keys : kUnsupportedKeys) {
        if (std::ranges::any_of(splitList(keys.prefixes, " "), isPrefix)) {
            return std::ranges::any_of(splitList(keys.neutralValues, " "), isValue) ? std::nullopt
                                                                                    : std::optional(keys.reason);
        }
    }
    return "Correct or remove it; docs/reference/configuration.md lists the supported keys.";
}

}  // namespace brokerscope
