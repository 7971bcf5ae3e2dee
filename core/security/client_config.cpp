#include "core/security/client_config.h"

#include "core/security/config_keys.h"
#include "core/security/config_text.h"
#include "core/security/jaas.h"
#include "core/security/properties.h"
#include "core/security/security_error.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::string_view kJaasKey = "sasl.jaas.config";

std::vector<Property> propertiesInTheirDialect(std::string_view text) {
    std::vector<Property> asJava = parseProperties(text, PropertySyntax::Java);
    const bool isLibrdkafka = std::ranges::any_of(asJava, isLibrdkafkaOnlyKey, &Property::key) &&
                              std::ranges::none_of(asJava, isJavaOnlyKey, &Property::key);
    if (!isLibrdkafka) {
        return asJava;
    }
    // "key: value" and continued lines are no librdkafka, and read as such they would be ignored.
    std::vector<Property> asLibrdkafka = parseProperties(text, PropertySyntax::Librdkafka);
    const auto isOddKey = [](const Property& property) {
        return property.key.find_first_of(" \t:\\") != std::string::npos;
    };
    return std::ranges::any_of(asLibrdkafka, isOddKey) ? asJava : asLibrdkafka;
}

std::string existingPath(const std::string& path, const std::string& folder) {
    const char* home = std::getenv("HOME");
    home = home != nullptr ? home : std::getenv("USERPROFILE");
    if (home != nullptr && path.starts_with("~/")) {
        return home + path.substr(1);
    }
    std::error_code ignored;
    const std::filesystem::path beside = std::filesystem::path(folder) / path;
    const bool isBeside =
        !path.empty() && !std::filesystem::exists(path, ignored) && std::filesystem::exists(beside, ignored);
    return isBeside ? beside.string() : path;
}

}  // namespace

Result<ClientConfig> ClientConfig::parse(std::string_view bytes, const std::string& name, const std::string& folder) {
    ClientConfig config;
    const std::vector<Property> properties = propertiesInTheirDialect(configTextAsUtf8(bytes));
    const bool hasProviders = std::ranges::count(properties, "config.providers", &Property::key) > 0;
    for (const Property& property : properties) {
        const std::string place = fmt::format("{}:{}", name, property.line);
        const ConfigKey* key = findConfigKey(property.key);
        if (key != nullptr && key->kind == ConfigKeyKind::Command) {
            config.m_warnings.push_back(
                fmt::format("{}: {} is ignored: commands in imported files are never run", place, property.key));
        } else if (property.key == "username" || property.key == "password") {
            config.m_warnings.push_back(
                fmt::format("{}: {} is ignored; if it belongs to sasl.jaas.config, end the line before it with \\",
                            place, property.key));
        } else if (property.key.ends_with(".security.protocol")) {
            config.m_warnings.push_back(fmt::format("{}: {} is ignored; remove the key prefix", place, property.key));
        } else if (hasProviders && (key != nullptr || property.key == kJaasKey) &&
                   property.value.find("${") != std::string::npos) {
            return securityError(message::kBadConfig, fmt::format("{}: {} uses config.providers", place, property.key),
                                 "Config providers are not supported: enter the value directly.");
        } else if (const auto set = config.set(property.key, property.value, place); !set) {
            return tl::unexpected(set.error());
        }
    }
    for (auto& [keyName, entry] : config.m_entries) {
        if (const ConfigKey* key = findConfigKey(keyName); key != nullptr && key->kind == ConfigKeyKind::Path) {
            entry.value = existingPath(entry.value, folder);
        }
    }
    if (config.m_entries.empty()) {
        config.m_warnings.push_back(name + " has no connection settings");
    }
    return config;
}

Result<ClientConfig> ClientConfig::load(const std::string& path) {
    return readSecurityFile(path).and_then([&path](const std::string& bytes) {
        return parse(bytes, path, std::filesystem::path(path).parent_path().string());
    });
}

Result<void> ClientConfig::set(std::string_view key, std::string value, const std::string& place) {
    const std::string origin = fmt::format("{}: {}", place, key);
    if (key == kJaasKey) {
        return setJaas(value, origin);
    }
    if (const ConfigKey* known = findConfigKey(key); known != nullptr || affectsSecurity(key)) {
        m_entries.insert_or_assign(std::string(known != nullptr ? known->name : key), Entry{std::move(value), origin});
    }
    return {};
}

Result<void> ClientConfig::setJaas(std::string_view text, const std::string& origin) {
    const auto entry = text.empty() ? JaasEntry() : parseJaas(text);
    if (!entry) {
        return securityError(message::kBadConfig, origin + ": " + entry.error().text(),
                             "Write it as: LoginModule required username=\"NAME\" password=\"SECRET\";");
    }
    constexpr std::string_view kExtension = "extension_";
    std::vector<std::string> extensions;
    for (const auto& [option, value] : entry->options) {
        if (const ConfigKey* key = findJaasOption(option)) {
            m_entries.insert_or_assign(std::string(key->name), Entry{value, origin + " option " + option});
        } else if (option.starts_with(kExtension)) {
            extensions.push_back(option.substr(kExtension.size()) + '=' + value);
        } else if (jaasOptionAffectsSecurity(option)) {
            m_entries.insert_or_assign("sasl.jaas." + option, Entry{value, origin + " option " + option});
        }
    }
    if (!extensions.empty()) {
        m_entries["sasl.oauthbearer.extensions"] = {fmt::format("{}", fmt::join(extensions, ",")), origin};
    }
    return {};
}

void ClientConfig::merge(const ClientConfig& other) {
    // A store is overridden whether it is a file or inline.
    for (const auto& [location, pem] : {std::pair{"ssl.truststore.location", "ssl.truststore.certificates"},
                                        {"ssl.keystore.location", "ssl.keystore.certificate.chain"},
                                        {"ssl.key.location", "ssl.keystore.key"}}) {
        if (other.find(location) != nullptr || other.find(pem) != nullptr) {
            m_entries.erase(location);
            m_entries.erase(pem);
        }
    }
    for (const auto& [key, entry] : other.m_entries) {
        m_entries.insert_or_assign(key, entry);
    }
    m_warnings.insert(m_warnings.end(), other.m_warnings.begin(), other.m_warnings.end());
}

const ClientConfig::Entry* ClientConfig::find(std::string_view key) const {
    const auto found = m_entries.find(key);
    return found == m_entries.end() ? nullptr : &found->second;
}

std::string ClientConfig::text(std::string_view key, std::string_view fallback) const {
    const Entry* entry = find(key);
    return entry != nullptr ? entry->value : std::string(fallback);
}

bool ClientConfig::isSupported(std::string_view key) {
    return findConfigKey(key) != nullptr;
}

bool ClientConfig::isSecret(std::string_view key) {
    const ConfigKey* known = findConfigKey(key);
    return known != nullptr ? known->kind == ConfigKeyKind::Secret : affectsSecurity(key);
}

}  // namespace brokerscope
