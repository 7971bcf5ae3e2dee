#include "core/security/config_keys.h"

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

constexpr auto kPathKey = ConfigKeyKind::Path;
constexpr auto kSecretKey = ConfigKeyKind::Secret;
constexpr auto kTextKey = ConfigKeyKind::Text;

constexpr auto kConfigKeys = std::to_array<ConfigKey>({
    {"bootstrap.servers", kTextKey, "metadata.broker.list"},
    {"client.id"},
    {"security.protocol"},
    {"ssl.truststore.location", kPathKey, "ssl.ca.location"},
    {"ssl.truststore.certificates", kTextKey, "ssl.ca.pem"},
    {"ssl.truststore.password", kSecretKey},
    {"ssl.truststore.type"},
    {"ssl.keystore.location", kPathKey, "ssl.certificate.location"},
    {"ssl.keystore.certificate.chain", kTextKey, "ssl.certificate.pem"},
    {"ssl.keystore.password", kSecretKey},
    {"ssl.keystore.type"},
    {"ssl.key.location", kPathKey},
    {"ssl.keystore.key", kSecretKey, "ssl.key.pem"},
    {"ssl.key.password", kSecretKey},
    {"ssl.endpoint.identification.algorithm"},
    {"enable.ssl.certificate.verification"},
    {"ssl.protocol"},
    {"ssl.enabled.protocols"},
    {"ssl.cipher.suites"},
    {"ssl.server.name"},
    {"sasl.mechanism", kTextKey, "sasl.mechanisms"},
    {"sasl.login.skip"},
    {"sasl.handshake.version"},
    {"sasl.username", kTextKey, "", "username"},
    {"sasl.password", kSecretKey, "", "password"},
    {"sasl.scram.tokenauth", kTextKey, "", "tokenauth"},
    {"sasl.login.callback.handler.class"},
    {"sasl.client.callback.handler.class"},
    {"sasl.oauthbearer.method"},
    {"sasl.oauthbearer.token", kSecretKey},
    {"sasl.oauthbearer.token.command", ConfigKeyKind::Command},
    {"sasl.oauthbearer.token.endpoint.url"},
    {"sasl.oauthbearer.client.id", kTextKey, "sasl.oauthbearer.client.credentials.client.id", "clientId"},
    {"sasl.oauthbearer.client.secret", kSecretKey, "sasl.oauthbearer.client.credentials.client.secret", "clientSecret"},
    {"sasl.oauthbearer.scope", kTextKey, "", "scope"},
    {"sasl.oauthbearer.extensions"},
    {"sasl.oauthbearer.unsecured.subject", kTextKey, "", "unsecuredLoginStringClaim_sub"},
    {"https.ca.location", kPathKey},
    {"sasl.kerberos.service.name", kTextKey, "", "serviceName"},
    {"sasl.kerberos.principal", kTextKey, "", "principal"},
    {"sasl.kerberos.keytab", kPathKey, "", "keyTab"},
    {"sasl.kerberos.ticket.cache", kPathKey, "", "ticketCache"},
    {"sasl.kerberos.kinit.cmd", ConfigKeyKind::Command},
    {"sasl.aws.profile", kTextKey, "", "awsProfileName"},
    {"sasl.aws.region"},
    {"sasl.aws.credentials.command", ConfigKeyKind::Command},
});

// In these lists a name that ends with "." or "_" is a prefix.

// Tuning of Java's providers and refresh threads, and settings of brokers.
constexpr std::string_view kHarmlessKeys =
    "ssl.keymanager.algorithm ssl.trustmanager.algorithm ssl.secure.random.implementation ssl.providers "
    "ssl.client.auth "
    "ssl.principal.mapping.rules security.inter.broker.protocol sasl.enabled.mechanisms "
    "sasl.mechanism.inter.broker.protocol sasl.login.refresh. sasl.login.retry. sasl.login.connect.timeout.ms "
    "sasl.login.read.timeout.ms sasl.kerberos.min.time.before.relogin sasl.kerberos.ticket.renew. "
    "sasl.oauthbearer.clock.skew.seconds sasl.oauthbearer.expected. sasl.oauthbearer.jwks. "
    "sasl.oauthbearer.scope.claim.name sasl.oauthbearer.sub.claim.name";
constexpr std::string_view kHarmlessJaasOptions =
    "useKeyTab useTicketCache storeKey renewTGT renewTicket refreshKrb5Config doNotPrompt client debug awsDebugCreds "
    "awsMaxRetries awsMaxBackOffTimeMs user_";
constexpr std::string_view kJavaOnlyKeys = "sasl.jaas.config ssl.truststore. ssl.keystore.type ssl.keystore.key";
constexpr std::string_view kLibrdkafkaOnlyKeys =
    "metadata.broker.list sasl.mechanisms sasl.username sasl.password sasl.oauthbearer.method "
    "sasl.oauthbearer.client.id "
    "sasl.kerberos.keytab sasl.kerberos.principal ssl.ca. ssl.certificate. ssl.key.location ssl.key.pem enable.ssl.";

bool isListed(std::string_view list, std::string_view name) {
    for (std::size_t at = 0; at < list.size();) {
        const std::string_view word = list.substr(at, list.find(' ', at) - at);
        if (word.ends_with('.') || word.ends_with('_') ? name.starts_with(word) : name == word) {
            return true;
        }
        at += word.size() + 1;
    }
    return false;
}

}  // namespace

const ConfigKey* findConfigKey(std::string_view name) {
    const auto found = std::ranges::find_if(
        kConfigKeys, [name](const ConfigKey& key) { return key.name == name || isListed(key.aliases, name); });
    return found == kConfigKeys.end() ? nullptr : &*found;
}

const ConfigKey* findJaasOption(std::string_view option) {
    const auto found =
        std::ranges::find_if(kConfigKeys, [option](const ConfigKey& key) { return isListed(key.jaasOptions, option); });
    return found == kConfigKeys.end() ? nullptr : &*found;
}

bool affectsSecurity(std::string_view key) {
    return isListed("ssl. sasl. security. https. enable.ssl. enable.sasl.", key) && !isListed(kHarmlessKeys, key);
}

bool jaasOptionAffectsSecurity(std::string_view option) {
    return !isListed(kHarmlessJaasOptions, option);
}

bool isJavaOnlyKey(std::string_view key) {
    return isListed(kJavaOnlyKeys, key);
}

bool isLibrdkafkaOnlyKey(std::string_view key) {
    return isListed(kLibrdkafkaOnlyKeys, key);
}

}  // namespace brokerscope
