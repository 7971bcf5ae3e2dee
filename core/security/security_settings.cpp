#include "core/security/security_settings.h"

#include "core/base/strings/ascii.h"
#include "core/security/client_config.h"
#include "core/security/config_text.h"
#include "core/security/registry_settings.h"
#include "core/security/scram.h"
#include "core/security/security_error.h"
#include "core/security/unsupported_keys.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

// In the order of SaslKind.
constexpr std::array<std::string_view, 6> kMechanismNames{"PLAIN",       "SCRAM-SHA-256", "SCRAM-SHA-512",
                                                          "OAUTHBEARER", "GSSAPI",        "AWS_MSK_IAM"};

// Reads values and remembers the first error.
class SettingsReader {
public:
    explicit SettingsReader(const ClientConfig& config) : m_config(config) {}

    std::string text(std::string_view key, std::string_view fallback = {}) const {
        return m_config.text(key, fallback);
    }
    const std::optional<Error>& error() const { return m_error; }
    const ClientConfig::Entry* find(std::string_view key) const { return m_config.find(key); }

    // A part of the key's value for a message, unless a config provider supplied it.
    std::string shown(std::string_view key, const std::string& part) const {
        const ClientConfig::Entry* entry = find(key);
        return entry != nullptr && !entry->reference.empty() ? entry->reference : part;
    }

    void refuse(std::string_view key, std::string_view problem, std::string nextStep) {
        const ClientConfig::Entry* entry = m_config.find(key);
        if (entry != nullptr && ClientConfig::isSupported(key) && isInQuotes(entry->value)) {
            problem = "has quotes around its value";
            nextStep = kRemoveQuotes;
        }
        if (!m_error && !m_config.isUnresolved(key)) {
            m_error = securityError(MessageId::BadConfig, fmt::format("{} {}", entry ? entry->origin : key, problem),
                                    std::move(nextStep))
                          .error();
        }
    }

    // The index of the value among the choices, in any case; `fallback` if the key is not set.
    std::size_t choice(std::string_view key, const std::vector<std::string_view>& choices, std::size_t fallback = 0) {
        const std::string value = text(key, choices[fallback]);
        const auto found = std::ranges::find_if(choices, [&](auto choice) { return equalIgnoringCase(choice, value); });
        if (found == choices.end()) {
            refuse(key,
                   fmt::format("is \"{}\", which is not supported",
                               shown(key, value.substr(0, value.find_first_of(" \t=")))),
                   fmt::format("Use one of: \"{}\".", fmt::join(choices, "\", \"")));
            return fallback;
        }
        return static_cast<std::size_t>(found - choices.begin());
    }

    bool flag(std::string_view key, bool fallback) {
        return choice(key, {"false", "true", "0", "1", "f", "t"}, fallback ? 1 : 0) % 2 == 1;
    }

    std::string required(std::string_view key, std::string_view mechanism) {
        std::string value = text(key);
        if (value.empty()) {
            refuse(key, fmt::format("is missing, and {} needs it", mechanism),
                   "Set it, or its option in sasl.jaas.config.");
        }
        return value;
    }

private:
    const ClientConfig& m_config;
    std::optional<Error> m_error;
};

void readTlsVersions(SettingsReader& reader, TlsSettings& tls) {
    const bool isCapped = reader.choice("ssl.protocol", {"TLS", "TLSv1.3", "SSL", "TLSv1.2"}) == 3;
    const auto enabled = splitList(reader.text("ssl.enabled.protocols", isCapped ? "TLSv1.2" : "TLSv1.2,TLSv1.3"), ",");
    const bool has12 = std::ranges::count(enabled, "TLSv1.2") > 0;
    const bool has13 = std::ranges::count(enabled, "TLSv1.3") > 0;
    if (!has12 && !has13) {
        reader.refuse("ssl.enabled.protocols", "has no supported version", "Add TLSv1.2 or TLSv1.3.");
    }
    tls.minVersion = has12 ? TlsVersion::V12 : TlsVersion::V13;
    tls.maxVersion = has13 ? TlsVersion::V13 : TlsVersion::V12;
}

// "probe" is librdkafka's word for the system's roots.
std::string readTrustLocation(const SettingsReader& reader, std::string_view key) {
    return reader.text(key) == "probe" ? std::string() : reader.text(key);
}

// Stores are recognised by content; the type only rules out those that are no file.
void checkStoreType(SettingsReader& reader, std::string_view key) {
    reader.choice(key, {"JKS", "PKCS12", "P12", "PEM", "JCEKS"});
}

bool readHostNameCheck(SettingsReader& reader, std::string_view key) {
    return reader.choice(key, {"https", "none", ""}) == 0;
}

TlsSettings readTls(SettingsReader& reader) {
    TlsSettings tls;
    tls.trust = {readTrustLocation(reader, "ssl.truststore.location"), reader.text("ssl.truststore.certificates"),
                 reader.text("ssl.truststore.password")};
    tls.identity = {reader.text("ssl.keystore.location"), reader.text("ssl.keystore.certificate.chain"),
                    reader.text("ssl.keystore.password")};
    tls.key = {reader.text("ssl.key.location"), reader.text("ssl.keystore.key"), reader.text("ssl.key.password")};
    checkStoreType(reader, "ssl.truststore.type");
    checkStoreType(reader, "ssl.keystore.type");
    tls.verifyCertificate = reader.flag("enable.ssl.certificate.verification", true);
    tls.verifyHostName = readHostNameCheck(reader, "ssl.endpoint.identification.algorithm");
    tls.cipherSuites = reader.text("ssl.cipher.suites");
    tls.serverName = reader.text("ssl.server.name");
    readTlsVersions(reader, tls);
    return tls;
}

// Whether one of them is MSK's for OAUTHBEARER. A class of somebody's own may do anything.
bool readCallbackHandlers(SettingsReader& reader) {
    bool isAwsIam = false;
    for (const char* key : {"sasl.login.callback.handler.class", "sasl.client.callback.handler.class"}) {
        const std::string name = reader.text(key);
        if (name.ends_with(".IAMOAuthBearerLoginCallbackHandler")) {
            isAwsIam = true;
        } else if (!name.empty() && !name.starts_with("org.apache.kafka.") &&
                   !name.ends_with(".IAMClientCallbackHandler") &&
                   name != "io.strimzi.kafka.oauth.client.JaasClientOauthLoginCallbackHandler") {
            reader.refuse(key,
                          fmt::format("names the Java class {}, which cannot be run here", reader.shown(key, name)),
                          "Remove it; a token can come from sasl.oauthbearer.token.command.");
        }
    }
    return isAwsIam;
}

void readExtensions(SettingsReader& reader, std::string_view key, OAuthSettings& oauth) {
    for (const std::string& extension : splitList(reader.text(key), ",")) {
        const std::size_t equals = extension.find('=');
        const std::string name = extension.substr(0, equals);
        const auto isLetter = [](char c) { return asciiLower(c) >= 'a' && asciiLower(c) <= 'z'; };
        if (equals == std::string::npos || name.empty() || name == "auth" || !std::ranges::all_of(name, isLetter)) {
            reader.refuse(key, fmt::format("has the invalid extension \"{}\"", reader.shown(key, name)),
                          "Write NAME=VALUE; a name has only letters and is not \"auth\" (RFC 7628).");
        }
        oauth.extensions.emplace_back(name, extension.substr(equals + 1));
    }
}

void readUnsecuredToken(SettingsReader& reader, OAuthSettings& oauth) {
    constexpr std::string_view kSubjectKey = "sasl.oauthbearer.unsecured.subject";
    if (oauth.endpoint.empty()) {
        if (!reader.flag("enable.sasl.oauthbearer.unsecure.jwt", true)) {
            reader.refuse("enable.sasl.oauthbearer.unsecure.jwt", "is false, and there is no other source of tokens",
                          "Set it to true, or set sasl.oauthbearer.token.endpoint.url.");
        }
        oauth.unsecuredScopes = splitList(reader.text("sasl.oauthbearer.unsecured.scope"), ",");
        readExtensions(reader, "sasl.oauthbearer.unsecured.extensions", oauth);
        return;
    }
    // Java and librdkafka use the endpoint only if a handler or the method selects it.
    const std::string handler = reader.text("sasl.login.callback.handler.class");
    const bool isEndpointSelected = equalIgnoringCase(reader.text("sasl.oauthbearer.method"), "oidc") ||
                                    (!handler.empty() && !handler.ends_with("UnsecuredLoginCallbackHandler"));
    const ClientConfig::Entry& subject = *reader.find(kSubjectKey);
    if (!isEndpointSelected && !subject.parent.empty() &&
        subject.layer >= reader.find("sasl.oauthbearer.token.endpoint.url")->layer) {
        reader.refuse(kSubjectKey, "conflicts with sasl.oauthbearer.token.endpoint.url",
                      "Remove one of them: they may log in as different users.");
    }
}

OAuthSettings readOAuth(SettingsReader& reader, bool isAwsIam) {
    OAuthSettings oauth;
    oauth.isAwsIam = reader.choice("sasl.oauthbearer.method", {"default", "oidc", "aws"}) == 2 || isAwsIam;
    oauth.token = reader.text("sasl.oauthbearer.token");
    oauth.command = reader.text("sasl.oauthbearer.token.command");
    oauth.endpoint = reader.text("sasl.oauthbearer.token.endpoint.url");
    oauth.unsecuredSubject = reader.text("sasl.oauthbearer.unsecured.subject");
    oauth.scope = reader.text("sasl.oauthbearer.scope");
    oauth.audience = reader.text("sasl.oauthbearer.audience");
    oauth.urlEncodesCredentials = reader.flag("sasl.oauthbearer.header.urlencode", false);
    oauth.endpointCaFile = readTrustLocation(reader, "https.ca.location");
    oauth.endpointCaPem = reader.text("https.ca.pem");
    oauth.endpointCaPassword = reader.text("https.ca.password");
    oauth.verifyEndpointHostName = readHostNameCheck(reader, "https.endpoint.identification.algorithm");
    checkStoreType(reader, "https.ca.type");
    if (!oauth.isAwsIam && oauth.token.empty() && oauth.command.empty() && !oauth.endpoint.starts_with("file:")) {
        if (oauth.endpoint.starts_with("http://") || oauth.endpoint.starts_with("https://")) {
            oauth.clientId = reader.required("sasl.oauthbearer.client.id", "the token endpoint");
            oauth.clientSecret = reader.required("sasl.oauthbearer.client.secret", "the token endpoint");
        } else if (!oauth.endpoint.empty() || oauth.unsecuredSubject.empty()) {
            reader.refuse("sasl.oauthbearer.token.endpoint.url", "must be an https, http or file URL",
                          "Set it, or sasl.oauthbearer.token.command.");
        }
    }
    if (!oauth.isAwsIam && oauth.token.empty() && oauth.command.empty() && !oauth.unsecuredSubject.empty()) {
        readUnsecuredToken(reader, oauth);
    }
    readExtensions(reader, "sasl.oauthbearer.extensions", oauth);
    return oauth;
}

SaslSettings readSasl(SettingsReader& reader) {
    SaslSettings sasl;
    const std::size_t mechanism = reader.choice("sasl.mechanism", {kMechanismNames.begin(), kMechanismNames.end()},
                                                static_cast<std::size_t>(SaslKind::Gssapi));
    sasl.kind = static_cast<SaslKind>(mechanism);
    sasl.mechanism = kMechanismNames[mechanism];
    sasl.maxHandshakeVersion = static_cast<std::int16_t>(reader.choice("sasl.handshake.version", {"0", "1"}, 1));
    sasl.aws = {reader.text("sasl.aws.profile"), reader.text("sasl.aws.region"),
                reader.text("sasl.aws.credentials.command")};
    const bool isAwsIam = readCallbackHandlers(reader);
    if (sasl.kind == SaslKind::OAuthBearer) {
        sasl.oauth = readOAuth(reader, isAwsIam);
    } else if (sasl.kind == SaslKind::Gssapi) {
        if (reader.text("sasl.mechanism").empty() && !reader.text("sasl.password").empty()) {
            reader.refuse("sasl.mechanism", "is missing, and its default GSSAPI takes no password",
                          "Set it to PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512.");
        }
        if (!reader.text("sasl.kerberos.kinit.cmd").empty()) {
            reader.refuse("sasl.kerberos.kinit.cmd", "is not supported",
                          "Run kinit first, or set sasl.kerberos.keytab.");
        }
        sasl.kerberos = {reader.text("sasl.kerberos.service.name", "kafka"), reader.text("sasl.kerberos.principal"),
                         reader.text("sasl.kerberos.keytab"), reader.text("sasl.kerberos.ticket.cache")};
    } else if (sasl.kind != SaslKind::AwsMskIam) {
        sasl.username = reader.required("sasl.username", sasl.mechanism);
        sasl.password = reader.required("sasl.password", sasl.mechanism);
        sasl.isDelegationToken = reader.flag("sasl.scram.tokenauth", false);
    }
    return sasl;
}

// With the forms in which messages and tokens quote them.
ProvidedValues providedValues(const ClientConfig& config) {
    ProvidedValues values;
    for (const auto& [key, entry] : config.entries()) {
        const bool isAlwaysShown =
            key == "bootstrap.servers" || key == "client.id" || key == "security.protocol" || key == "sasl.mechanism";
        if (entry.reference.empty() || isAlwaysShown || ClientConfig::isSecret(key)) {
            continue;
        }
        for (std::string& part :
             key.ends_with(".extensions") ? splitList(entry.value, ",") : std::vector{entry.value}) {
            values.push_back({std::move(part), entry.reference});
        }
        if (key == "sasl.username") {
            values.push_back({scramUsername(entry.value), entry.reference});
        }
    }
    return values;
}

}  // namespace

Result<SecuritySettings> securitySettings(const ClientConfig& config) {
    SettingsReader reader(config);
    SecuritySettings settings;
    // While the protocol is unknown, the keys of both layers are checked.
    const std::size_t protocol = reader.choice("security.protocol", {"PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"},
                                               config.isUnresolved("security.protocol") ? 3 : 0);
    const bool usesTls = protocol % 2 == 1;
    settings.skipsLogin = reader.flag("sasl.login.skip", false);
    const bool usesSasl = protocol >= 2 && !settings.skipsLogin;
    for (const auto& [key, entry] : config.entries()) {
        const bool isOfSasl = key.starts_with("sasl.") || key.starts_with("enable.sasl.") || key.starts_with("https.");
        const bool isInUse = isOfSasl ? usesSasl : usesTls || key.starts_with("security.");
        if (isInUse && !reader.error() && !ClientConfig::isSupported(key)) {
            if (const auto reason = refusalReason(key, entry.value)) {
                reader.refuse(key, "is not supported", std::string(*reason));
            }
        }
    }
    if (usesTls) {
        settings.tls = readTls(reader);
        settings.tls->provided = providedValues(config);
    }
    if (usesSasl) {
        settings.sasl = readSasl(reader);
        settings.sasl->provided = providedValues(config);
    }
    for (const auto& [key, entry] : config.entries()) {
        if (!reader.error() && config.isUnresolved(key) && !isRegistryKey(key)) {
            return securityError(MessageId::BadConfig, "Unresolved reference to config.providers in " + entry.origin,
                                 "Call ClientConfig::resolved() first.");
        }
    }
    return reader.error() ? std::unexpected(*reader.error()) : Result<SecuritySettings>(std::move(settings));
}

}  // namespace brokerscope
