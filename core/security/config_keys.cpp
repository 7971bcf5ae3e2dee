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
    {"isolation.level"},
    {"max.request.size", kTextKey, "message.max.bytes"},
    {"metadata.max.age.ms"},
    {"partitioner"},
    {"partitioner.class"},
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
    {"sasl.jaas.reference"},
    {"sasl.login.skip"},
    {"sasl.handshake.version"},
    {"sasl.username", kTextKey, "", "username"},
    {"sasl.password", kSecretKey, "", "password"},
    {"sasl.scram.tokenauth", kTextKey, "", "tokenauth"},
    {"sasl.login.callback.handler.class"},
    {"sasl.client.callback.handler.class"},
    {"sasl.oauthbearer.method"},
    {"sasl.oauthbearer.token", kSecretKey, "", "oauth.access.token"},
    {"sasl.oauthbearer.token.command", ConfigKeyKind::Command},
    {"sasl.oauthbearer.token.endpoint.url", kTextKey, "", "oauth.token.endpoint.uri"},
    {"sasl.oauthbearer.client.id", kTextKey, "sasl.oauthbearer.client.credentials.client.id",
     "clientId oauth.client.id"},
    {"sasl.oauthbearer.client.secret", kSecretKey, "sasl.oauthbearer.client.credentials.client.secret",
     "clientSecret oauth.client.secret"},
    {"sasl.oauthbearer.scope", kTextKey, "", "scope oauth.scope"},
    {"sasl.oauthbearer.audience", kTextKey, "", "oauth.audience"},
    {"sasl.oauthbearer.header.urlencode"},
    {"sasl.oauthbearer.extensions"},
    {"sasl.oauthbearer.unsecured.subject", kTextKey, "", "unsecuredLoginStringClaim_sub"},
    {"sasl.oauthbearer.unsecured.scope", kTextKey, "", "unsecuredLoginStringClaim_scope"},
    {"sasl.oauthbearer.unsecured.extensions"},
    {"enable.sasl.oauthbearer.unsecure.jwt"},
    {"https.ca.location", kPathKey, "", "ssl.truststore.location oauth.ssl.truststore.location"},
    {"https.ca.pem", kTextKey, "", "ssl.truststore.certificates oauth.ssl.truststore.certificates"},
    {"https.ca.password", kSecretKey, "", "ssl.truststore.password oauth.ssl.truststore.password"},
    {"https.ca.type", kTextKey, "", "ssl.truststore.type oauth.ssl.truststore.type"},
    {"https.endpoint.identification.algorithm", kTextKey, "", "oauth.ssl.endpoint.identification.algorithm"},
    {"sasl.kerberos.service.name", kTextKey, "", "serviceName"},
    {"sasl.kerberos.principal", kTextKey, "", "principal"},
    {"sasl.kerberos.keytab", kPathKey, "", "keyTab"},
    {"sasl.kerberos.ticket.cache", kPathKey, "", "ticketCache"},
    {"sasl.kerberos.kinit.cmd", ConfigKeyKind::Command},
    {"sasl.aws.profile", kTextKey, "", "awsProfileName"},
    {"sasl.aws.region"},
    {"sasl.aws.credentials.command", ConfigKeyKind::Command},
    {"schema.registry.url"},
    {"basic.auth.credentials.source", kTextKey, "schema.registry.basic.auth.credentials.source"},
    {"basic.auth.user.info", kSecretKey, "schema.registry.basic.auth.user.info"},
    {"bearer.auth.credentials.source", kTextKey, "schema.registry.bearer.auth.credentials.source"},
    {"bearer.auth.token", kSecretKey, "schema.registry.bearer.auth.token"},
    {"bearer.auth.issuer.endpoint.url", kTextKey, "schema.registry.bearer.auth.issuer.endpoint.url"},
    {"bearer.auth.client.id", kTextKey, "schema.registry.bearer.auth.client.id"},
    {"bearer.auth.client.secret", kSecretKey, "schema.registry.bearer.auth.client.secret"},
    {"bearer.auth.scope", kTextKey, "schema.registry.bearer.auth.scope"},
    {"bearer.auth.logical.cluster", kTextKey, "schema.registry.bearer.auth.logical.cluster"},
    {"bearer.auth.identity.pool.id", kTextKey, "schema.registry.bearer.auth.identity.pool.id"},
    {"schema.registry.ssl.truststore.location", kPathKey, "schema.registry.ssl.ca.location"},
    {"schema.registry.ssl.truststore.certificates"},
    {"schema.registry.ssl.truststore.password", kSecretKey},
    {"schema.registry.ssl.keystore.location", kPathKey, "schema.registry.ssl.certificate.location"},
    {"schema.registry.ssl.keystore.certificate.chain"},
    {"schema.registry.ssl.keystore.password", kSecretKey},
    {"schema.registry.ssl.keystore.key", kSecretKey},
    {"schema.registry.ssl.key.location", kPathKey},
    {"schema.registry.ssl.key.password", kSecretKey},
    {"schema.registry.ssl.endpoint.identification.algorithm"},
});

// In these lists a name that ends with "." or "_" is a prefix.

// Tuning of Java's providers and refresh threads, settings of brokers, and details of what another key turns on.
// A profile may hold these as plain properties, so none can be removed from the list.
constexpr std::string_view kHarmlessKeys =
    "ssl.keymanager.algorithm ssl.trustmanager.algorithm ssl.secure.random.implementation ssl.providers "
    "ssl.client.auth ssl.provider ssl.engine.id "
    "ssl.principal.mapping.rules security.inter.broker.protocol sasl.enabled.mechanisms "
    "sasl.mechanism.inter.broker.protocol sasl.login.refresh. sasl.login.retry. sasl.login.connect.timeout.ms "
    "sasl.login.read.timeout.ms sasl.kerberos.min.time.before.relogin sasl.kerberos.ticket.renew. "
    "sasl.oauthbearer.clock.skew.seconds sasl.oauthbearer.expected. sasl.oauthbearer.jwks. "
    "sasl.oauthbearer.scope.claim.name sasl.oauthbearer.sub.claim.name sasl.oauthbearer.allow.unverified. "
    "sasl.oauthbearer.jwt.validator.class sasl.oauthbearer.assertion.algorithm "
    "sasl.oauthbearer.assertion.claim.exp.seconds sasl.oauthbearer.assertion.claim.nbf.seconds "
    "sasl.oauthbearer.assertion.claim.jti.include sasl.server. sasl.mechanism.controller.protocol "
    "sasl.kerberos.principal.to.local.rules ssl.allow.";
constexpr std::string_view kHarmlessJaasOptions =
    "useKeyTab useTicketCache storeKey renewTGT renewTicket refreshKrb5Config doNotPrompt client debug awsDebugCreds "
    "awsMaxRetries awsMaxBackOffTimeMs user_ storePass clearPass unsecuredLoginLifetimeSeconds ssl.protocol "
    "ssl.provider ssl.keymanager.algorithm ssl.trustmanager.algorithm ssl.endpoint.identification.algorithm "
    "oauth.username. oauth.fallback.username. oauth.access.token.is.jwt oauth.max.token.expiry.seconds "
    "oauth.connect.timeout.seconds oauth.read.timeout.seconds oauth.http. oauth.enable.metrics oauth.config.id "
    "oauth.include.accept.header oauth.ssl.secure.random.implementation";
constexpr std::string_view kJavaOnlyKeys = "sasl.jaas.config ssl.truststore. ssl.keystore.type ssl.keystore.key";
constexpr std::string_view kLibrdkafkaOnlyKeys =
    "metadata.broker.list sasl.mechanisms sasl.username sasl.password sasl.oauthbearer.method "
    "sasl.oauthbearer.client.id "
    "sasl.kerberos.keytab sasl.kerberos.principal ssl.ca. ssl.certificate. ssl.key.location ssl.key.pem enable.ssl.";
constexpr std::string_view kBrokerscopeOnlyKeys =
    "ssl.server.name sasl.handshake.version sasl.login.skip sasl.scram.tokenauth sasl.oauthbearer.token "
    "sasl.oauthbearer.token.command sasl.oauthbearer.audience sasl.oauthbearer.unsecured. sasl.kerberos.ticket.cache "
    "sasl.aws. https.ca.password https.endpoint.identification.algorithm";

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

bool isProviderKey(std::string_view key) {
    return key == "config.providers" ||
           (key.starts_with("config.providers.") && (key.ends_with(".class") || key.ends_with(".param.allowed.paths") ||
                                                     key.ends_with(".param.allowlist.pattern")));
}

bool isJavaOnlyKey(std::string_view key) {
    return isListed(kJavaOnlyKeys, key);
}

bool isBrokerscopeOnlyKey(std::string_view key) {
    return isListed(kBrokerscopeOnlyKeys, key);
}

bool isLibrdkafkaOnlyKey(std::string_view key) {
    return isListed(kLibrdkafkaOnlyKeys, key);
}

}  // namespace brokerscope
