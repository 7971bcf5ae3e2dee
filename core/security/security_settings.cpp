#include "core/security/security_settings.h"

#include "core/base/ascii.h"
#include "core/security/client_config.h"
#include "core/security/config_text.h"
#include "core/security/security_error.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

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

    void refuse(std::string_view key, std::string_view problem, std::string nextStep) {
        const ClientConfig::Entry* entry = m_config.find(key);
        if (!m_error) {
            m_error = securityError(message::kBadConfig, fmt::format("{} {}", entry ? entry->origin : key, problem),
                                    std::move(nextStep))
                          .value();
        }
    }

    // The index of the value among the choices, in any case; `fallback` if the key is not set.
    std::size_t choice(std::string_view key, const std::vector<std::string_view>& choices, std::size_t fallback = 0) {
        const std::string value = text(key, choices[fallback]);
        const auto found = std::ranges::find_if(choices, [&](auto choice) { return equalIgnoringCase(choice, value); });
        if (found == choices.end()) {
            refuse(key, fmt::format("is \"{}\", which is not supported", value.substr(0, value.find_first_of(" \t="))),
                   fmt::format("Use one of: \"{}\".", fmt::join(choices, "\", \"")));
            return fallback;
        }
        return static_cast<std::size_t>(found - choices.begin());
    }

    bool flag(std::string_view key, bool fallback) { return choice(key, {"false", "true"}, fallback ? 1 : 0) == 1; }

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

TlsSettings readTls(SettingsReader& reader) {
    TlsSettings tls;
    tls.trust = {reader.text("ssl.truststore.location"), reader.text("ssl.truststore.certificates"),
                 reader.text("ssl.truststore.password")};
    tls.identity = {reader.text("ssl.keystore.location"), reader.text("ssl.keystore.certificate.chain"),
                    reader.text("ssl.keystore.password")};
    tls.key = {reader.text("ssl.key.location"), reader.text("ssl.keystore.key"), reader.text("ssl.key.password")};
    // librdkafka's word for the system's roots.
    if (tls.trust.location == "probe") {
        tls.trust.location.clear();
    }
    // Stores are recognised by content; the type only rules out those that are no file.
    for (const char* key : {"ssl.truststore.type", "ssl.keystore.type"}) {
        reader.choice(key, {"JKS", "PKCS12", "P12", "PEM", "JCEKS"});
    }
    tls.verifyCertificate = reader.flag("enable.ssl.certificate.verification", true);
    tls.verifyHostName = reader.choice("ssl.endpoint.identification.algorithm", {"https", "none", ""}) == 0;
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
                   !name.ends_with(".IAMClientCallbackHandler")) {
            reader.refuse(key, fmt::format("names the Java class {}, which cannot be run here", name),
                          "Remove it; a token can come from sasl.oauthbearer.token.command.");
        }
    }
    return isAwsIam;
}

OAuthSettings readOAuth(SettingsReader& reader, bool isAwsIam) {
    OAuthSettings oauth;
    oauth.isAwsIam = reader.choice("sasl.oauthbearer.method", {"default", "oidc", "aws"}) == 2 || isAwsIam;
    oauth.token = reader.text("sasl.oauthbearer.token");
    oauth.command = reader.text("sasl.oauthbearer.token.command");
    oauth.endpoint = reader.text("sasl.oauthbearer.token.endpoint.url");
    oauth.unsecuredSubject = reader.text("sasl.oauthbearer.unsecured.subject");
    oauth.scope = reader.text("sasl.oauthbearer.scope");
    oauth.endpointCaFile = reader.text("https.ca.location");
    if (!oauth.isAwsIam && oauth.token.empty() && oauth.command.empty() && !oauth.endpoint.starts_with("file:")) {
        if (oauth.endpoint.starts_with("http://") || oauth.endpoint.starts_with("https://")) {
            oauth.clientId = reader.required("sasl.oauthbearer.client.id", "the token endpoint");
            oauth.clientSecret = reader.required("sasl.oauthbearer.client.secret", "the token endpoint");
        } else if (!oauth.endpoint.empty() || oauth.unsecuredSubject.empty()) {
            reader.refuse("sasl.oauthbearer.token.endpoint.url", "must be an https, http or file URL",
                          "Set it, or sasl.oauthbearer.token.command.");
        }
    }
    for (const std::string& extension : splitList(reader.text("sasl.oauthbearer.extensions"), ",")) {
        const std::size_t equals = extension.find('=');
        const std::string name = extension.substr(0, equals);
        const auto isLetter = [](char c) { return asciiLower(c) >= 'a' && asciiLower(c) <= 'z'; };
        if (equals == std::string::npos || name.empty() || name == "auth" || !std::ranges::all_of(name, isLetter)) {
            reader.refuse("sasl.oauthbearer.extensions", fmt::format("has the invalid extension \"{}\"", name),
                          "Write NAME=VALUE; a name has only letters and is not \"auth\" (RFC 7628).");
        }
        oauth.extensions.emplace_back(name, extension.substr(equals + 1));
    }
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

}  // namespace

Result<SecuritySettings> securitySettings(const ClientConfig& config) {
    SettingsReader reader(config);
    SecuritySettings settings;
    const std::size_t protocol = reader.choice("security.protocol", {"PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"});
    const bool usesTls = protocol % 2 == 1;
    settings.skipsLogin = reader.flag("sasl.login.skip", false);
    const bool usesSasl = protocol >= 2 && !settings.skipsLogin;
    for (const auto& [key, entry] : config.entries()) {
        const bool isOfSasl = key.starts_with("sasl.") || key.starts_with("enable.sasl.") || key.starts_with("https.");
        const bool isInUse = isOfSasl ? usesSasl : usesTls || key.starts_with("security.");
        if (isInUse && !entry.value.empty() && !ClientConfig::isSupported(key)) {
            reader.refuse(key, "is not supported", "Correct or remove it; docs/security.md lists the supported keys.");
        }
    }
    if (usesTls) {
        settings.tls = readTls(reader);
    }
    if (usesSasl) {
        settings.sasl = readSasl(reader);
    }
    return reader.error() ? tl::unexpected(*reader.error()) : Result<SecuritySettings>(std::move(settings));
}

}  // namespace brokerscope
