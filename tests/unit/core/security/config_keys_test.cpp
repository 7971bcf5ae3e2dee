// Every security key of the Java client 4.4.0 (its ConfigDef) and of librdkafka 2.16.2 that a file can set, and the
// common JAAS options, is honoured, ignored or refused. A row is KEY[=VALUE], or jaas:OPTION[=VALUE].
#include "core/security/client_config.h"
#include "core/security/config_text.h"
#include "core/security/security_settings.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

constexpr std::string_view kHonouredRows = R"(
    security.protocol=SSL enable.ssl.certificate.verification=0 ssl.endpoint.identification.algorithm=none
    ssl.protocol=TLSv1.2 ssl.enabled.protocols=TLSv1.3 ssl.cipher.suites
    ssl.truststore.location ssl.truststore.certificates ssl.truststore.password ssl.ca.location ssl.ca.pem
    ssl.keystore.location ssl.keystore.certificate.chain ssl.keystore.key ssl.keystore.password
    ssl.certificate.location ssl.certificate.pem ssl.key.location ssl.key.pem ssl.key.password
    https.ca.location https.ca.pem sasl.mechanism=GSSAPI sasl.mechanisms=GSSAPI sasl.username sasl.password
    sasl.kerberos.service.name sasl.kerberos.principal sasl.kerberos.keytab
    sasl.oauthbearer.client.id sasl.oauthbearer.client.secret sasl.oauthbearer.scope sasl.oauthbearer.extensions=a=b
    sasl.oauthbearer.client.credentials.client.id sasl.oauthbearer.client.credentials.client.secret
    sasl.oauthbearer.token.endpoint.url=file:/t sasl.oauthbearer.header.urlencode=true sasl.oauthbearer.method=aws
    sasl.oauthbearer.config=principal=x sasl.oauthbearer.config=scope=a,b sasl.oauthbearer.config=extension_a=b
    sasl.login.callback.handler.class=software.amazon.msk.auth.iam.IAMOAuthBearerLoginCallbackHandler
    jaas:username jaas:password jaas:tokenauth=true jaas:serviceName jaas:principal jaas:keyTab jaas:ticketCache
    jaas:clientId jaas:clientSecret jaas:scope jaas:extension_a jaas:awsProfileName
    jaas:ssl.truststore.location jaas:ssl.truststore.certificates jaas:ssl.truststore.password
    jaas:unsecuredLoginStringClaim_sub jaas:unsecuredLoginStringClaim_scope jaas:unsecuredLoginExtension_a
    jaas:oauth.client.id jaas:oauth.client.secret jaas:oauth.scope jaas:oauth.audience jaas:oauth.access.token
    jaas:oauth.token.endpoint.uri=file:/t jaas:oauth.sasl.extension.a jaas:oauth.ssl.truststore.location
    jaas:oauth.ssl.endpoint.identification.algorithm=
)";

constexpr std::string_view kIgnoredRows = R"(
    ssl.keymanager.algorithm ssl.trustmanager.algorithm ssl.secure.random.implementation ssl.provider ssl.providers
    ssl.engine.id ssl.keystore.type=PEM ssl.truststore.type=PKCS12 ssl.ca.certificate.stores=Root
    ssl.engine.factory.class=org.apache.kafka.common.security.ssl.DefaultSslEngineFactory
    sasl.login.class=org.apache.kafka.common.security.kerberos.KerberosLogin
    sasl.kerberos.min.time.before.relogin sasl.kerberos.ticket.renew.jitter sasl.kerberos.ticket.renew.window.factor
    sasl.login.connect.timeout.ms sasl.login.read.timeout.ms sasl.login.retry.backoff.ms sasl.login.retry.backoff.max.ms
    sasl.login.refresh.buffer.seconds sasl.login.refresh.min.period.seconds sasl.login.refresh.window.factor
    sasl.login.refresh.window.jitter sasl.oauthbearer.allow.unverified.audience sasl.oauthbearer.allow.unverified.issuer
    sasl.oauthbearer.assertion.algorithm sasl.oauthbearer.assertion.claim.exp.seconds
    sasl.oauthbearer.assertion.claim.jti.include sasl.oauthbearer.assertion.claim.nbf.seconds
    sasl.oauthbearer.clock.skew.seconds sasl.oauthbearer.expected.audience sasl.oauthbearer.expected.issuer
    sasl.oauthbearer.jwks.endpoint.url sasl.oauthbearer.jwks.endpoint.refresh.ms
    sasl.oauthbearer.jwks.endpoint.retry.backoff.ms sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms
    sasl.oauthbearer.scope.claim.name sasl.oauthbearer.sub.claim.name sasl.oauthbearer.jwt.validator.class
    sasl.oauthbearer.jwt.retriever.class=org.apache.kafka.common.security.oauthbearer.DefaultJwtRetriever
    sasl.oauthbearer.grant.type=client_credentials sasl.oauthbearer.metadata.authentication.type=none
    sasl.oauthbearer.config=lifeSeconds=60 enable.sasl.oauthbearer.unsecure.jwt=true
    jaas:isInitiator=true jaas:storeKey jaas:renewTGT jaas:debug jaas:ssl.protocol jaas:oauth.username.claim
)";

constexpr std::string_view kWarnedRows = R"(
    sasl.kerberos.kinit.cmd plugin.library.paths sasl.password=${env:A} sasl.jaas.config=my.Module'required';
)";

constexpr std::string_view kRefusedRows = R"(
    security.providers ssl.engine.factory.class ssl.engine.location ssl.crl.location ssl.curves.list ssl.sigalgs.list
    ssl.ca.certificate.stores=MY ssl.keystore.type=PKCS11 ssl.truststore.type=Windows-ROOT
    sasl.login.class sasl.login.callback.handler.class sasl.client.callback.handler.class
    sasl.oauthbearer.assertion.claim.aud sasl.oauthbearer.assertion.claim.iss sasl.oauthbearer.assertion.claim.sub
    sasl.oauthbearer.assertion.file sasl.oauthbearer.assertion.private.key.file
    sasl.oauthbearer.assertion.private.key.passphrase sasl.oauthbearer.assertion.private.key.pem
    sasl.oauthbearer.assertion.template.file sasl.oauthbearer.assertion.jwt.template.file
    sasl.oauthbearer.jwt.retriever.class=org.apache.kafka.common.security.oauthbearer.JwtBearerJwtRetriever
    sasl.oauthbearer.grant.type=urn:ietf:params:oauth:grant-type:jwt-bearer
    sasl.oauthbearer.metadata.authentication.type=azure_imds sasl.oauthbearer.config=principalClaimName=azp
    sasl.oauthbearer.config=word enable.sasl.oauthbearer.unsecure.jwt=false
    jaas:isInitiator=false jaas:useFirstPass=true jaas:awsRoleArn jaas:ssl.keystore.location
    jaas:unsecuredLoginPrincipalClaimName jaas:oauth.refresh.token jaas:oauth.password.grant.username
    jaas:oauth.client.assertion jaas:oauth.access.token.location
)";

ClientConfig configOfRow(const std::string& row) {
    const std::size_t equals = row.find('=');
    const std::string key = row.substr(0, equals);
    const std::string value = equals == row.npos ? "x" : row.substr(equals + 1);
    const std::string line = key.starts_with("jaas:")
                                 ? fmt::format("sasl.jaas.config=M required {}='{}';", key.substr(5), value)
                                 : key + '=' + value;
    return ClientConfig::parse(line + "\nclient.id=c", "row").value();
}

std::string settingsText(const SecuritySettings& settings) {
    const TlsSettings tls = settings.tls.value_or(TlsSettings());
    const SaslSettings sasl = settings.sasl.value_or(SaslSettings());
    const OAuthSettings& oauth = sasl.oauth;
    return fmt::to_string(std::make_tuple(
        tls.trust.location, tls.trust.pem, tls.trust.password, tls.identity.location, tls.identity.pem,
        tls.identity.password, tls.key.location, tls.key.pem, tls.key.password, tls.verifyCertificate,
        tls.verifyHostName, static_cast<int>(tls.minVersion), static_cast<int>(tls.maxVersion), tls.cipherSuites,
        sasl.mechanism, sasl.username, sasl.password, sasl.isDelegationToken, sasl.kerberos.service,
        sasl.kerberos.principal, sasl.kerberos.keytab, sasl.kerberos.ticketCache, sasl.aws.profile, oauth.isAwsIam,
        oauth.token, oauth.endpoint, oauth.unsecuredSubject, oauth.unsecuredScopes.size(), oauth.clientId,
        oauth.clientSecret, oauth.scope, oauth.audience, oauth.extensions.size(), oauth.endpointCaFile,
        oauth.endpointCaPem, oauth.endpointCaPassword, oauth.verifyEndpointHostName, oauth.urlEncodesCredentials));
}

// What the row does to each kind of login: "honoured", "ignored", or the error.
std::string effectOfRow(const std::string& row) {
    const std::string endpoint = "sasl.oauthbearer.method=oidc\nsasl.oauthbearer.token.endpoint.url=https://localhost\n"
                                 "sasl.oauthbearer.client.id=c\nsasl.oauthbearer.client.secret=s";
    bool hasEffect = false;
    for (const std::string& login :
         std::vector<std::string>{"SCRAM-SHA-256\nsasl.username=u\nsasl.password=p", "GSSAPI",
                                  "OAUTHBEARER\nsasl.oauthbearer.unsecured.subject=u", "OAUTHBEARER\n" + endpoint}) {
        auto config = ClientConfig::parse("security.protocol=SASL_SSL\nsasl.mechanism=" + login, "login").value();
        const std::string before = settingsText(securitySettings(config).value());
        config.merge(configOfRow(row));
        const auto after = securitySettings(config);
        if (!after) {
            return after.error().text();
        }
        hasEffect = hasEffect || settingsText(*after) != before;
    }
    return hasEffect ? "honoured" : "ignored";
}

TEST(ConfigKeys, HonouredOnesChangeTheSettings) {
    for (const std::string& row : splitList(kHonouredRows, " ")) {
        EXPECT_EQ(effectOfRow(row), "honoured") << row;
    }
}

TEST(ConfigKeys, HarmlessOnesChangeNothing) {
    for (const std::string& row : splitList(kIgnoredRows, " ")) {
        EXPECT_EQ(effectOfRow(row), "ignored") << row;
    }
}

TEST(ConfigKeys, CodeThatIsNotRunGetsAWarning) {
    for (const std::string& row : splitList(kWarnedRows, " ")) {
        EXPECT_THAT(configOfRow(row).warnings(), ::testing::ElementsAre(::testing::StartsWith("row:1: "))) << row;
    }
}

TEST(ConfigKeys, TheRestAreRefusedWithPlaceAndReason) {
    for (const std::string& row : splitList(kRefusedRows, " ")) {
        EXPECT_THAT(effectOfRow(row), ::testing::StartsWith("row:1: ")) << row;
        EXPECT_THAT(effectOfRow(row), ::testing::Not(::testing::HasSubstr("Correct or remove it"))) << row;
    }
}

// These are the names of properties and keychain entries. A profile with a secret among its properties does not load.
TEST(ConfigKeys, StoredNamesKeepTheirMeaning) {
    constexpr std::string_view kProperties = R"(
        bootstrap.servers client.id security.protocol ssl.truststore.location ssl.truststore.certificates
        ssl.truststore.type ssl.keystore.location ssl.keystore.certificate.chain ssl.keystore.type ssl.key.location
        ssl.endpoint.identification.algorithm enable.ssl.certificate.verification ssl.protocol ssl.enabled.protocols
        ssl.cipher.suites ssl.server.name sasl.mechanism sasl.login.skip sasl.handshake.version sasl.username
        sasl.scram.tokenauth sasl.login.callback.handler.class sasl.client.callback.handler.class
        sasl.oauthbearer.method sasl.oauthbearer.token.command sasl.oauthbearer.token.endpoint.url
        sasl.oauthbearer.client.id sasl.oauthbearer.scope sasl.oauthbearer.extensions sasl.oauthbearer.unsecured.subject
        https.ca.location sasl.kerberos.service.name sasl.kerberos.principal sasl.kerberos.keytab
        sasl.kerberos.ticket.cache sasl.kerberos.kinit.cmd sasl.aws.profile sasl.aws.region sasl.aws.credentials.command
    )";
    constexpr std::string_view kSecrets = R"(
        ssl.truststore.password ssl.keystore.password ssl.keystore.key ssl.key.password sasl.password
        sasl.oauthbearer.token sasl.oauthbearer.client.secret
    )";
    for (const std::string_view keys : {kProperties, kSecrets}) {
        for (const std::string& key : splitList(keys, " ")) {
            ClientConfig config;
            ASSERT_TRUE(config.set(key, "${env:A}\\=", "profile"));
            EXPECT_EQ(config.resolved().value().text(key), "${env:A}\\=") << key;
            EXPECT_TRUE(ClientConfig::isSupported(key)) << key;
            EXPECT_EQ(ClientConfig::isSecret(key), keys == kSecrets) << key;
        }
    }
}

}  // namespace
}  // namespace brokerscope
