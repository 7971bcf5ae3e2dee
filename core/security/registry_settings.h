#pragma once

#include "core/security/client_config.h"
#include "core/security/security_settings.h"

namespace brokerscope {

// How a schema registry is reached, by the keys of Confluent's serializers. A value; it holds secrets.
struct RegistrySettings {
    std::vector<std::string> urls;  // each may have "user:password@"
    TlsSettings tls;
    std::string userInfo;  // "user:password"
    std::optional<SaslSettings> bearer;
    std::vector<std::pair<std::string, std::string>> headers;
};

// Errors: BadConfig.
Result<RegistrySettings> registrySettings(const ClientConfig& config);

// A problem with such a key never keeps a client from its brokers.
inline bool isRegistryKey(std::string_view key) {
    return key.starts_with("schema.registry.") || key.starts_with("basic.auth.") || key.starts_with("bearer.auth.");
}

}  // namespace brokerscope
