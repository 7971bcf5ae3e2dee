#include "core/workbench/client_settings.h"

#include "core/net/login/connection_security.h"
#include "core/security/config_text.h"
#include "core/security/security_error.h"

namespace brokerscope {

Result<std::vector<Endpoint>> parseBootstrapServers(std::string_view text) {
    std::vector<Endpoint> endpoints;
    for (const std::string& written : splitList(text, ", \t\r\n")) {
        // Settings that lost their line breaks: they are neither looked up nor shown.
        if (const std::size_t equals = written.find('='); equals != std::string::npos) {
            return failure(MessageId::InvalidValue, {"address", written.substr(0, equals) + "=…", "HOST:PORT"});
        }
        const std::size_t prefix = written.find("://");
        const std::string address = prefix == std::string::npos ? written : written.substr(prefix + 3);
        const bool lacksPort = address.ends_with(']') || address.find(':') == std::string::npos;
        // A bare number is a port without its host, not a name.
        const bool isNumber = address.find_first_not_of("0123456789") == std::string::npos;
        auto endpoint = Endpoint::parse(lacksPort && !isNumber ? address + ":9092" : address);
        if (!endpoint) {
            const std::size_t login = written.rfind('@');
            return failure(
                MessageId::InvalidValue,
                {"address", login == std::string::npos ? written : "…" + written.substr(login), "HOST:PORT"});
        }
        endpoints.push_back(std::move(*endpoint));
    }
    return endpoints.empty() ? Endpoint::parseList(text) : endpoints;
}

Result<std::shared_ptr<ConnectionSecurity>> connectionSecurity(const ClientConfig& config, std::string_view bootstrap,
                                                               const std::string& keyLogFile) {
    return securitySettings(config).and_then(
        [&](SecuritySettings settings) -> Result<std::shared_ptr<ConnectionSecurity>> {
            if (settings.sasl && !settings.tls && bootstrap.find("SSL://") != bootstrap.npos) {
                return securityError(
                    MessageId::BadConfig,
                    "The address has an SSL prefix, but security.protocol=SASL_PLAINTEXT would log in unencrypted",
                    "Set security.protocol=SASL_SSL, or remove the prefix.");
            }
            if (settings.tls) {
                settings.tls->keyLogFile = keyLogFile;
            }
            const bool isPlain = !settings.tls && !settings.sasl && !settings.skipsLogin;
            return isPlain ? nullptr : std::make_shared<ConnectionSecurity>(std::move(settings));
        });
}

const SecuritySettings& securityOf(const ClusterSettings& settings) {
    static const SecuritySettings s_plaintext;
    return settings.security != nullptr ? settings.security->settings() : s_plaintext;
}

std::string_view securityProtocolName(const SecuritySettings& settings) {
    if (settings.sasl) {
        return settings.tls ? "SASL_SSL" : "SASL_PLAINTEXT";
    }
    return settings.tls ? "SSL" : "PLAINTEXT";
}

}  // namespace brokerscope
