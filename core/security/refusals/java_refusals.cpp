#include "core/security/refusals/java_refusals.h"

#include "core/base/files/text_decoder.h"
#include "core/base/strings/ascii.h"
#include "core/base/strings/text_conversion.h"
#include "core/security/compound_settings.h"
#include "core/security/config_keys.h"
#include "core/security/config_text.h"
#include "core/security/jaas.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::string_view kJavaClient = "The Java client";

bool isOneOf(std::string_view text, std::initializer_list<std::string_view> choices) {
    return std::ranges::find(choices, text) != choices.end();
}

bool hasBadUnicodeEscape(std::string_view line) {
    constexpr std::size_t kDigits = 4;
    for (std::size_t at = line.find('\\'); at < line.size(); at = line.find('\\', at + 2)) {
        if (!line.substr(at).starts_with("\\u")) {
            continue;
        }
        const std::string_view digits = line.substr(at + 2, kDigits);
        const std::size_t end = std::min(digits.find_first_not_of("0123456789abcdefABCDEF"), digits.size());
        const bool isContinued = line.substr(at + 2 + end) == "\\";
        if (end < kDigits && !isContinued) {
            return true;
        }
    }
    return false;
}

std::string latin1AsUtf8(std::string_view bytes) {
    std::string text;
    for (const char byte : bytes) {
        text += utf8OfCodePoint(static_cast<unsigned char>(byte));
    }
    return text;
}

// What of a value is sent or used as a password, without the comments of a JAAS entry.
std::vector<std::pair<std::string, std::string>> credentialsIn(const Property& property) {
    if (property.key == kJaasKey) {
        return parseJaas(property.value).value_or(JaasEntry()).options;
    }
    return {{property.key, property.value}};
}

class JavaChecks {
public:
    explicit JavaChecks(const ConfigReview& review) : m_review(review) {}

    std::vector<ClientRefusal> take() { return std::move(m_found); }

    void encoding() {
        const WrittenConfig& file = m_review.file();
        m_review.checkUtf16(kJavaClient, m_found);
        if (!m_found.empty()) {
            return;
        }
        if (file.bytes.starts_with(kUtf8ByteOrderMark) && !file.properties.empty()) {
            const Property& first = file.properties.front();
            if (first.line == 1 && m_review.find(first.key) == &first && isEssential(first)) {
                add(first, fmt::format("does not recognize {} behind the file's byte order mark", first.key),
                    "Save the file without a byte order mark.");
            }
        }
        std::size_t number = 0;
        for (std::string_view line : physicalLines(file.bytes)) {
            ++number;
            const std::string_view text = trimmed(line);
            const bool isComment = text.starts_with('#') || text.starts_with('!');
            if (!isComment && hasBadUnicodeEscape(line)) {
                m_found.push_back(m_review.refusal(number, "The Java client refuses \\u without four hex digits",
                                                   "Write each backslash twice, or use forward slashes in a path."));
                break;
            }
        }
        credentialEncoding();
    }

    void addresses() {
        const Property* servers = m_review.literal("bootstrap.servers");
        if (const Property* list = m_review.find("metadata.broker.list");
            list != nullptr && m_review.find("bootstrap.servers") == nullptr) {
            add(*list, "ignores librdkafka's metadata.broker.list", "Use bootstrap.servers.");
        }
        if (servers == nullptr || servers->value.empty()) {
            return;
        }
        const std::vector<std::string> addresses = splitList(servers->value, ",");
        const auto hasBlank = [](const std::string& address) { return address.find_first_of(" \t") != address.npos; };
        if (std::ranges::any_of(addresses, hasBlank)) {
            add(*servers, "refuses addresses that are separated by spaces", "Separate them with commas.");
        } else if (!std::ranges::all_of(addresses, endsWithPort)) {
            add(*servers, "refuses an address without a port", "Write each address as HOST:PORT.");
        } else if (std::ranges::count(servers->value, ',') >= std::ssize(addresses)) {
            add(*servers, "of Kafka 4.4 refuses an empty entry in bootstrap.servers", "Remove the extra comma.");
        }
    }

    void values() {
        if (const Property* level = m_review.literal("isolation.level");
            level != nullptr && level->value != asciiLowered(level->value)) {
            m_found.push_back(m_review.refusal(level->line,
                                               "The Java consumer refuses an isolation.level that is not in lower case",
                                               "Write read_committed or read_uncommitted."));
        }
        if (const Property* flag = m_review.literal("sasl.oauthbearer.header.urlencode");
            flag != nullptr && !isOneOf(asciiLowered(flag->value), {"true", "false"})) {
            add(*flag, "refuses this value of " + flag->key, "Write true or false.");
        }
    }

    void login() {
        m_review.checkMechanismCase(kJavaClient, "sasl.mechanism", m_found);
        const Property* jaas = m_review.find(kJaasKey);
        const auto entry = parseJaas(jaas != nullptr ? jaas->value : "");
        if (jaas != nullptr && entry) {
            jaasSyntax(*jaas, *entry);
            loginModule(*jaas, *entry);
        }
    }

    // Another file or the application's code may supply these, so they count only for a file that stands alone.
    void missingLoginKeys() {
        const Property* jaas = m_review.find(kJaasKey);
        if (const Property* user = m_review.find("sasl.username"); user != nullptr && jaas == nullptr) {
            add(*user, "ignores librdkafka's sasl.username and sasl.password", "Put the login in sasl.jaas.config.");
        }
        if (const Property* plural = m_review.find("sasl.mechanisms");
            plural != nullptr && m_review.find("sasl.mechanism") == nullptr && plural->value != "GSSAPI") {
            add(*plural, "ignores librdkafka's sasl.mechanisms, and uses GSSAPI", "Use sasl.mechanism.");
        }
        const auto entry = parseJaas(jaas != nullptr ? jaas->value : "");
        if (jaas == nullptr || !entry) {
            return;
        }
        const auto hasOption = [&entry](std::string_view name) {
            return std::ranges::any_of(entry->options, [name](const auto& option) { return option.first == name; });
        };
        if (entry->module.ends_with("Krb5LoginModule") && !hasOption("serviceName") &&
            m_review.find("sasl.kerberos.service.name") == nullptr) {
            add(*jaas, "has no default for the Kerberos service name", "Add sasl.kerberos.service.name=kafka.");
        }
        if (const Property* endpoint = m_review.find("sasl.oauthbearer.token.endpoint.url");
            endpoint != nullptr && entry->module.ends_with("OAuthBearerLoginModule") &&
            !hasOption("unsecuredLoginStringClaim_sub") &&
            m_review.find("sasl.login.callback.handler.class") == nullptr) {
            add(*endpoint, "uses the token endpoint only with a login callback handler",
                "Add sasl.login.callback.handler.class="
                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler.");
        }
    }

    void tls() {
        if (const Property* check = m_review.literal("ssl.endpoint.identification.algorithm");
            check != nullptr && equalIgnoringCase(check->value, "none")) {
            add(*check, "does not know the identification algorithm \"none\"",
                "Leave the value empty to turn the host name check off.");
        }
        const auto isUnknownVersion = [](const std::string& name) {
            return !isOneOf(name, {"TLSv1.3", "TLSv1.2", "TLSv1.1", "TLSv1", "SSLv3", "SSLv2Hello"});
        };
        if (const Property* versions = m_review.literal("ssl.enabled.protocols");
            versions != nullptr && std::ranges::any_of(splitList(versions->value, ","), isUnknownVersion)) {
            add(*versions, "refuses an unknown name in ssl.enabled.protocols", "Write TLSv1.2,TLSv1.3, in this case.");
        }
        if (const Property* suites = m_review.literal("ssl.cipher.suites");
            suites != nullptr && suites->value.find_first_of("-:") != std::string::npos) {
            add(*suites, "does not know OpenSSL's names of cipher suites",
                "Use names such as TLS_AES_128_GCM_SHA256, separated by commas.");
        }
        store("ssl.truststore", "ssl.truststore.certificates");
        store("ssl.keystore", "ssl.keystore.key");
    }

private:
    void add(const Property& property, std::string_view problem, std::string nextStep) {
        m_found.push_back(
            m_review.refusal(property.line, fmt::format("{} {}", kJavaClient, problem), std::move(nextStep)));
    }

    bool isEssential(const Property& property) const {
        const bool isSecured = m_review.usesSasl() || m_review.usesTls();
        return property.key == "bootstrap.servers" || (property.key == "security.protocol" && isSecured) ||
               (m_review.usesSasl() && isOneOf(property.key, {"sasl.mechanism", kJaasKey})) ||
               (m_review.usesTls() && property.key == "ssl.truststore.location");
    }

    void credentialEncoding() {
        const std::string text = latin1AsUtf8(m_review.file().bytes);
        for (const Property& loaded : parseProperties(text, PropertySyntax::Java)) {
            const bool isLogin = m_review.usesSasl() && loaded.key == kJaasKey;
            const bool isOfStore =
                m_review.usesTls() && loaded.key.starts_with("ssl.") && loaded.key.ends_with(".password");
            const Property* meant = isLogin || isOfStore ? m_review.find(loaded.key) : nullptr;
            if (meant != nullptr && meant->line == loaded.line && credentialsIn(*meant) != credentialsIn(loaded)) {
                add(loaded, fmt::format("reads the file as ISO-8859-1, which changes the UTF-8 text in {}", loaded.key),
                    "Write each character outside of ASCII as \\uXXXX.");
            }
        }
    }

    void jaasSyntax(const Property& jaas, const JaasEntry& entry) {
        if (!entry.hasSemicolon) {
            add(jaas, "refuses a sasl.jaas.config that does not end with \";\"", "Add the semicolon.");
        }
        if (!entry.optionsWithoutQuotes.empty()) {
            // An unknown name may be a part of a secret.
            const std::string& name = entry.optionsWithoutQuotes.front();
            add(jaas,
                fmt::format("refuses the unquoted value of {} in sasl.jaas.config",
                            findJaasOption(name) != nullptr ? name : "an option"),
                "Put the value in double quotes.");
        }
    }

    void loginModule(const Property& jaas, const JaasEntry& entry) {
        if (isOneOf(entry.module,
                    {"PlainLoginModule", "ScramLoginModule", "OAuthBearerLoginModule", "Krb5LoginModule"})) {
            add(jaas, fmt::format("cannot find {} without its package", entry.module), "Write the full class name.");
        }
        const Property* mechanism = m_review.literal("sasl.mechanism");
        if (mechanism != nullptr && mechanism->value == "PLAIN" && entry.module.ends_with(".OAuthBearerLoginModule")) {
            add(jaas, "cannot log in with PLAIN through OAuthBearerLoginModule",
                "Use org.apache.kafka.common.security.plain.PlainLoginModule.");
        }
        // Only its own module registers a SCRAM or OAUTHBEARER client.
        if (mechanism == nullptr || !entry.module.starts_with("org.apache.kafka.common.security.")) {
            return;
        }
        for (const auto& [prefix, module] : {std::pair{"SCRAM-", "scram.ScramLoginModule"},
                                             std::pair{"OAUTHBEARER", "oauthbearer.OAuthBearerLoginModule"}}) {
            if (mechanism->value.starts_with(prefix) && !entry.module.ends_with(module)) {
                add(jaas, "cannot use this login module with that sasl.mechanism",
                    fmt::format("Use org.apache.kafka.common.security.{}.", module));
            }
        }
    }

    // `prefix` is that of the store's location, type and password.
    void store(const std::string& prefix, std::string_view inlineKey) {
        const Property* inlinePem = m_review.find(inlineKey);
        const Property* source = inlinePem != nullptr ? inlinePem : m_review.find(prefix + ".location");
        const Property* type = m_review.find(prefix + ".type");
        if (source == nullptr || source->value.empty() || type != m_review.literal(prefix + ".type")) {
            return;
        }
        m_review.checkHomePath(kJavaClient, prefix + ".location", m_found);
        const StoreFormat format =
            inlinePem != nullptr ? storeFormatOf(source->value) : m_review.storeFormat(source->key);
        const bool isPem =
            inlinePem != nullptr || format == StoreFormat::Pem || format == StoreFormat::PemWithTraditionalKey;
        const bool isBinaryStore = format == StoreFormat::Pkcs12 || format == StoreFormat::JavaKeyStore;
        const std::string typeName = type != nullptr ? type->value : "JKS";
        const Property& typePlace = type != nullptr ? *type : *source;
        if (format == StoreFormat::Folder || format == StoreFormat::Der) {
            add(*source,
                fmt::format("cannot read {} as {}", format == StoreFormat::Der ? "DER" : "a folder", source->key),
                "Use one PEM, PKCS#12 or JKS file.");
        } else if (isPem && typeName != "PEM") {
            add(typePlace, fmt::format("reads PEM only with {}.type=PEM", prefix), "Set it, in upper case.");
        } else if (equalIgnoringCase(typeName, "P12") || (isBinaryStore && equalIgnoringCase(typeName, "PEM"))) {
            add(typePlace, fmt::format("cannot read this store with {}.type={}", prefix, typeName),
                format == StoreFormat::JavaKeyStore ? "Set the type to JKS." : "Set the type to PKCS12.");
        }
        if (const Property* password = m_review.find(prefix + ".password"); password != nullptr && isPem) {
            add(*password, fmt::format("refuses {} for a PEM store", password->key),
                "Remove it. An encrypted key takes ssl.key.password.");
        }
        if (format == StoreFormat::PemWithTraditionalKey && prefix == "ssl.keystore") {
            add(*source, "reads a PEM key only as PKCS#8", "Convert the key with openssl pkcs8 -topk8.");
        }
    }

    const ConfigReview& m_review;
    std::vector<ClientRefusal> m_found;
};

}  // namespace

std::vector<ClientRefusal> javaRefusals(const ConfigReview& review) {
    JavaChecks checks(review);
    checks.encoding();
    checks.addresses();
    checks.values();
    if (review.usesSasl()) {
        checks.login();
        checks.missingLoginKeys();
    }
    if (review.usesTls()) {
        checks.tls();
    }
    return checks.take();
}

std::vector<ClientRefusal> javaLoginRefusals(const ConfigReview& review) {
    JavaChecks checks(review);
    if (review.usesSasl() && review.find(kJaasKey) != nullptr) {
        checks.login();
    }
    return checks.take();
}

}  // namespace brokerscope
