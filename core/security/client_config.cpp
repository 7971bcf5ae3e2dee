#include "core/security/client_config.h"

#include "core/base/strings/properties.h"
#include "core/base/strings/text_conversion.h"
#include "core/security/compound_settings.h"
#include "core/security/config_keys.h"
#include "core/security/config_providers.h"
#include "core/security/config_text.h"
#include "core/security/jaas.h"
#include "core/security/registry_settings.h"
#include "core/security/security_error.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

// Holds a sasl.jaas.config that is one reference, and so cannot be taken apart yet.
constexpr std::string_view kJaasReferenceKey = "sasl.jaas.reference";
constexpr std::size_t kMaxProviderListBytes = 1024;

// kcat drops backslashes before "=" and ":", where Java's tools write them.
std::string withoutKcatEscapes(std::string_view value) {
    std::string out;
    for (const char c : value) {
        if (c == '=' || c == ':') {
            out.erase(out.find_last_not_of('\\') + 1);
        }
        out += c;
    }
    return out;
}

void readInItsDialect(std::string_view text, WrittenConfig& file) {
    file.properties = parseProperties(text, PropertySyntax::Java);
    const std::vector<Property>& asJava = file.properties;
    const bool isLibrdkafka = std::ranges::any_of(asJava, isLibrdkafkaOnlyKey, &Property::key) &&
                              std::ranges::none_of(asJava, isJavaOnlyKey, &Property::key);
    if (!isLibrdkafka) {
        return;
    }
    // "key: value" and continued lines are no librdkafka, and read as such they would be ignored.
    std::vector<Property> asLibrdkafka = parseProperties(text, PropertySyntax::Librdkafka);
    for (Property& property : asLibrdkafka) {
        property.value = withoutKcatEscapes(property.value);
    }
    const auto isOddKey = [](const Property& property) {
        return property.key.find_first_of(" \t:\\") != std::string::npos;
    };
    if (std::ranges::none_of(asLibrdkafka, isOddKey)) {
        file.properties = std::move(asLibrdkafka);
        file.isLibrdkafka = true;
    }
}

bool isOfKind(std::string_view key, ConfigKeyKind kind) {
    const ConfigKey* known = findConfigKey(key);
    return known != nullptr && known->kind == kind;
}

std::string_view spellingOf(const ClientConfig::Entry& entry) {
    return std::string_view(entry.origin).substr(entry.origin.rfind(' ') + 1);
}

// Neither a command nor a provider's result is expanded, and nothing is read for a key that cannot be honoured.
std::vector<ProviderReference> referencesOf(const ClientConfig& config, std::string_view key) {
    const ClientConfig::Entry* entry = config.find(key);
    if (entry == nullptr || !entry->reference.empty() || findConfigKey(key) == nullptr ||
        isOfKind(key, ConfigKeyKind::Command)) {
        return {};
    }
    auto references = findReferences(entry->value, splitList(config.text("config.providers"), ","));
    for (ProviderReference& reference : references) {
        reference.path = existingPath(reference.path, entry->folder);
    }
    return references;
}

std::unexpected<Error> referenceError(Error error, const ClientConfig::Entry& entry,
                                      const ProviderReference& reference) {
    error.arguments.front().insert(0, fmt::format("{}: {}: ", entry.origin, reference.text));
    return std::unexpected(std::move(error));
}

// Java substitutes before it parses a JAAS entry, so escapes in the value count. What it could not parse is literal.
std::string asJaasValue(const std::string& value) {
    const auto entry = parseJaas("Module required option=\"" + value + "\";");
    return entry && entry->options.size() == 1 ? entry->options.front().second : value;
}

Result<ClientConfig::Entry> resolvedEntry(const ClientConfig& config, std::string_view key) {
    ClientConfig::Entry entry = *config.find(key);
    const bool isJaasOption = entry.parent == kJaasKey && key != kJaasReferenceKey;
    entry.reference = entry.value;
    const auto references = referencesOf(config, key);
    for (auto reference = references.rbegin(); reference != references.rend(); ++reference) {
        auto value = readReference(*reference, config);
        if (!value) {
            return referenceError(value.error(), entry, *reference);
        }
        value->erase(value->find_last_not_of("\r\n") + 1);
        entry.value.replace(reference->offset, reference->text.size(), isJaasOption ? asJaasValue(*value) : *value);
        if (references.size() > kMaxProviderReferences || entry.value.size() > kMaxSecurityFileBytes) {
            return securityError(
                MessageId::BadConfig, entry.origin + " is too large",
                fmt::format("Use at most {} references and {} bytes.", kMaxProviderReferences, kMaxSecurityFileBytes));
        }
    }
    if (!isJaasOption) {
        entry.value = std::string(trimmed(entry.value));
    }
    // Addresses are shown and looked up, which must not happen to a secret that is referred to by mistake.
    if (key == "bootstrap.servers" && !std::ranges::all_of(splitList(entry.value, ", \t\r\n"), endsWithPort)) {
        return securityError(MessageId::BadConfig,
                             fmt::format("{}: {} is not a list of HOST:PORT", entry.origin, entry.reference),
                             "Check the value; an address from a config provider needs its port.");
    }
    return entry;
}

}  // namespace

Result<ClientConfig> ClientConfig::parse(std::string_view bytes, const std::string& name, const std::string& folder) {
    return decodeConfigText(bytes, name).and_then([&](const std::string& text) {
        WrittenConfig file{.name = name, .folder = folder, .properties = {}, .bytes = std::string(bytes)};
        readInItsDialect(text, file);
        return fromFile(std::move(file));
    });
}

Result<ClientConfig> ClientConfig::fromProperties(const std::vector<Property>& properties, const std::string& name,
                                                  const std::string& folder) {
    return fromFile({name, folder, properties});
}

Result<ClientConfig> ClientConfig::fromFile(WrittenConfig written) {
    ClientConfig config;
    config.m_files.push_back(std::make_shared<const WrittenConfig>(std::move(written)));
    const std::string& name = config.m_files.front()->name;
    const std::string& folder = config.m_files.front()->folder;
    for (const Property& property : config.m_files.front()->properties) {
        const std::string place = fmt::format("{}:{}", name, property.line);
        if (isOfKind(property.key, ConfigKeyKind::Command)) {
            config.m_ignoredCommands[property.key] = place;
            config.m_warnings.push_back(
                fmt::format("{}: {} is ignored: commands in imported files are never run", place, property.key));
        } else if (property.key == "username" || property.key == "password") {
            config.m_warnings.push_back(
                fmt::format("{}: {} is ignored; if it belongs to sasl.jaas.config, end the line before it with \\",
                            place, property.key));
        } else if (property.key.ends_with(".security.protocol")) {
            config.m_warnings.push_back(fmt::format("{}: {} is ignored; remove the key prefix", place, property.key));
        } else if (property.key == "plugin.library.paths") {
            config.m_warnings.push_back(
                fmt::format("{}: {} is ignored: plugins are never loaded", place, property.key));
        } else if (const auto added =
                       config.add(property.key, {property.value, place + ": " + property.key, {}, folder});
                   !added) {
            return std::unexpected(added.error());
        }
    }
    for (auto& [key, entry] : config.m_entries) {
        if (isOfKind(key, ConfigKeyKind::Path)) {
            entry.value = existingPath(entry.value, folder);
        }
        if (findConfigKey(key) != nullptr && !config.isUnresolved(key) &&
            !findReferences(entry.value, {"env", "file", "dir", "directory"}).empty()) {
            config.m_warnings.push_back(entry.origin +
                                        " is taken literally unless config.providers lists its provider");
        }
    }
    ++config.m_layer;
    if (config.m_entries.empty()) {
        config.m_warnings.push_back(name + " has no connection settings");
    }
    return config;
}

Result<void> ClientConfig::set(std::string_view key, std::string value, const std::string& place) {
    return add(key, {.value = std::move(value), .origin = fmt::format("{}: {}", place, key), .layer = m_layer});
}

Result<void> ClientConfig::add(std::string_view key, Entry entry) {
    if (key == kJaasKey || key == kUnsecuredConfigKey) {
        return addOptions(key, entry);
    }
    if (key == "config.providers" && entry.value.size() > kMaxProviderListBytes) {
        return securityError(MessageId::BadConfig,
                             fmt::format("{} is longer than {} bytes", entry.origin, kMaxProviderListBytes),
                             "List only the providers that are used.");
    }
    if (const ConfigKey* known = findConfigKey(key); known != nullptr || isProviderKey(key) || affectsSecurity(key)) {
        put(std::string(known != nullptr ? known->name : key), std::move(entry));
    }
    return {};
}

Result<void> ClientConfig::addOptions(std::string_view key, const Entry& compound) {
    const bool isReference = key == kJaasKey && compound.reference.empty() && compound.value.starts_with("${") &&
                             compound.value.find('}') == compound.value.size() - 1;
    const auto setting = splitCompoundSetting(key, isReference ? "" : compound.value, compound.origin);
    if (!setting) {
        return std::unexpected(setting.error());
    }
    std::erase_if(m_entries,
                  [&](const auto& each) { return each.second.parent == key && each.second.layer <= compound.layer; });
    m_compoundKeys.emplace(key);
    Entry entry = compound;
    entry.parent = key;
    if (isReference) {
        put(std::string(kJaasReferenceKey), entry);
    }
    for (const auto& option : setting->options) {
        entry.value = option.value;
        // After a stray quote, an unknown name is a part of the provider's secret.
        const bool isNameShown = compound.reference.empty() || isSupported(option.key);
        entry.origin = compound.origin + " option " + (isNameShown ? option.name : "in " + compound.reference);
        put(option.key, entry);
    }
    if (setting->hasCustomLoginModule) {
        m_warnings.push_back(compound.origin +
                             " names a custom login module, which is not run; only its options are used");
    }
    return {};
}

void ClientConfig::put(const std::string& key, Entry entry) {
    const auto [at, isNew] = m_entries.try_emplace(key, entry);
    Entry& stored = at->second;
    if (isNew || stored.layer > entry.layer) {
        return;
    }
    // Java prefers an OAuth property to its JAAS option, wherever either stands. Options from a provider are
    // added last, which must not let them override a profile's own fields.
    const bool isSameLayer = stored.layer == entry.layer;
    const bool isOutranked = isSameLayer && stored.parent.empty() && !entry.parent.empty() &&
                             (key.starts_with("sasl.oauthbearer.") || !entry.reference.empty());
    if (!isOutranked) {
        std::swap(stored, entry);
    }
    if (isSameLayer && stored.value != entry.value && spellingOf(stored) != spellingOf(entry)) {
        m_warnings.push_back(fmt::format("{} is overridden by {}", entry.origin, stored.origin));
    }
}

Result<ClientConfig> ClientConfig::resolved() const {
    ClientConfig config = *this;
    // The JAAS entry comes first, since its options may override other references.
    if (const Entry* jaas = find(kJaasReferenceKey)) {
        if (referencesOf(*this, kJaasReferenceKey).empty()) {
            return securityError(MessageId::BadConfig, jaas->origin + " refers to an unknown config provider",
                                 "Add the provider to config.providers.");
        }
        config.m_entries.erase(std::string(kJaasReferenceKey));
        const auto added = resolvedEntry(*this, kJaasReferenceKey).and_then([&config](const Entry& entry) {
            return config.addOptions(kJaasKey, entry);
        });
        if (!added) {
            return std::unexpected(added.error());
        }
    }
    for (auto& [key, entry] : config.m_entries) {
        auto replacement = config.isUnresolved(key) ? resolvedEntry(config, key) : entry;
        if (!replacement && isRegistryKey(key)) {
            continue;
        }
        if (!replacement) {
            return std::unexpected(replacement.error());
        }
        entry = std::move(*replacement);
        if (!entry.reference.empty() && isOfKind(key, ConfigKeyKind::Path)) {
            entry.value = existingPath(entry.value, entry.folder);
        }
    }
    return config;
}

Result<std::vector<std::string>> ClientConfig::providerSources() const {
    std::vector<std::string> sources;
    for (const auto& [key, entry] : m_entries) {
        for (const ProviderReference& reference : referencesOf(*this, key)) {
            const auto source = referenceSource(reference, *this);
            if (!source) {
                return referenceError(source.error(), entry, reference);
            }
            sources.push_back(fmt::format("{} for {}", *source, key == kJaasReferenceKey ? kJaasKey : key));
        }
    }
    return sources;
}

bool ClientConfig::isUnresolved(std::string_view key) const {
    return (key == kJaasReferenceKey && find(key) != nullptr) || !referencesOf(*this, key).empty();
}

void ClientConfig::merge(const ClientConfig& other) {
    std::erase_if(m_entries, [&other](const auto& each) { return other.m_compoundKeys.contains(each.second.parent); });
    m_compoundKeys.insert(other.m_compoundKeys.begin(), other.m_compoundKeys.end());
    // A store is overridden whether it is a file or inline.
    for (const auto& [location, pem] : {std::pair{"ssl.truststore.location", "ssl.truststore.certificates"},
                                        {"ssl.keystore.location", "ssl.keystore.certificate.chain"},
                                        {"ssl.key.location", "ssl.keystore.key"},
                                        {"https.ca.location", "https.ca.pem"}}) {
        if (other.find(location) != nullptr || other.find(pem) != nullptr) {
            m_entries.erase(location);
            m_entries.erase(pem);
        }
    }
    for (const auto& [key, entry] : other.m_entries) {
        m_entries.insert_or_assign(key, entry).first->second.layer += m_layer + 1;
    }
    m_layer += other.m_layer + 2;
    m_ignoredCommands.insert(other.m_ignoredCommands.begin(), other.m_ignoredCommands.end());
    m_files.insert(m_files.end(), other.m_files.begin(), other.m_files.end());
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
    return findConfigKey(key) != nullptr || isProviderKey(key);
}

bool ClientConfig::isLogin(std::string_view key) {
    if (key == "sasl.mechanism" || key == "sasl.login.skip" || key == "sasl.handshake.version") {
        return false;
    }
    return isSupported(key) &&
           (key.starts_with("sasl.") || key.starts_with("ssl.keystore.") || key.starts_with("ssl.key."));
}

bool ClientConfig::hasLogin() const {
    return std::ranges::any_of(m_entries, [](const auto& entry) { return isLogin(entry.first); });
}

void ClientConfig::removeLogin() {
    std::erase_if(m_entries, [](const auto& entry) { return isLogin(entry.first); });
}

bool ClientConfig::isSecret(std::string_view key) {
    const ConfigKey* known = findConfigKey(key);
    return known != nullptr ? known->kind == ConfigKeyKind::Secret : affectsSecurity(key);
}

}  // namespace brokerscope
