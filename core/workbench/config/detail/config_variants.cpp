#include "core/workbench/config/detail/config_variants.h"

#include "core/base/ascii.h"
#include "core/security/config_keys.h"
#include "core/security/config_text.h"
#include "core/security/detail/compound_settings.h"
#include "core/security/security_error.h"
#include "core/workbench/config/detail/config_profiles.h"
#include "core/workbench/config/detail/key_placement.h"
#include "core/workbench/config/detail/placeholders.h"
#include "core/workbench/config/detail/text_pattern.h"

#include <fmt/ranges.h>

namespace brokerscope::detail {
namespace {

constexpr std::size_t kMaxConfigClients = 64;
constexpr const char* kBootstrapKey = "bootstrap.servers";
constexpr const char* kSecurityProtocolKey = "security.protocol";

// Spring's `jaas` block is the JVM's login, which sasl.jaas.config overrides.
void joinJaasParts(std::map<std::string, FileProperty>& settings) {
    static const TextPattern s_special(R"((["\\]))");
    FileProperty jaas{{std::string(kJaasKey), "", 0}};
    std::string module = "com.sun.security.auth.module.Krb5LoginModule";
    bool isEnabled = true;
    auto part = settings.lower_bound(std::string(kJaasPartPrefix));
    for (; part != settings.end() && part->first.starts_with(kJaasPartPrefix); part = settings.erase(part)) {
        const std::string& key = part->first;
        const std::string& value = part->second.value;
        if (constexpr std::string_view kOption = "jaas.options."; key.starts_with(kOption)) {
            jaas.value += fmt::format(R"( {}="{}")", key.substr(kOption.size()), s_special.replaced(value, R"(\\1)"));
            jaas.line = part->second.line;
            jaas.file = part->second.file;
        } else if (key == "jaas.login.module") {
            module = value;
        } else if (key == "jaas.enabled") {
            isEnabled = !equalIgnoringCase(value, "false");
        }
    }
    if (isEnabled && !jaas.value.empty()) {
        jaas.value = module + " required" + jaas.value + ';';
        settings.try_emplace(jaas.key, jaas);
    }
}

// SASL without a word on TLS stays a question, since the password would be sent in the clear.
void joinSecuritySwitches(ConfigVariant& variant) {
    const auto tls = variant.settings.extract(kTlsSwitchKey);
    const auto sasl = variant.settings.extract(kSaslSwitchKey);
    const auto is = [](const auto& node, const char* value) {
        return node && equalIgnoringCase(node.mapped().value, value);
    };
    const bool isClear = (is(tls, "true") || is(tls, "false")) && (!sasl || is(sasl, "true") || is(sasl, "false"));
    if (isClear && !variant.settings.contains(kSecurityProtocolKey)) {
        FileProperty& protocol = variant.settings[kSecurityProtocolKey] = tls.mapped();
        protocol.key = kSecurityProtocolKey;
        protocol.value = fmt::format("{}{}", is(sasl, "true") ? "SASL_" : "", is(tls, "true") ? "SSL" : "PLAINTEXT");
        return;
    }
    for (const auto* node : {&tls, &sasl}) {
        if (*node && !is(*node, "false")) {
            variant.unplaced.push_back(node->mapped());
        }
    }
}

bool isConnectionKey(const std::string& key) {
    return key == kBootstrapKey || affectsSecurity(key);
}

// Whether `whole` connects as `part` says, and perhaps says more.
bool includesVariant(const ConfigVariant& whole, const ConfigVariant& part) {
    return (part.unplaced.empty() || !whole.unplaced.empty()) && (part.doubt.empty() || !whole.doubt.empty()) &&
           std::ranges::all_of(part.settings, [&](const auto& own) {
               const auto other = whole.settings.find(own.first);
               return !isConnectionKey(own.first) ||
                      (other != whole.settings.end() && other->second.value == own.second.value);
           });
}

// Drops each variant that another includes. The clients of one profile that share an address share its listener, so the
// one that says most is right. A profile with an address is complete, and only an equal one replaces it.
void dropIncludedVariants(std::vector<ConfigVariant>& variants, bool areProfiles) {
    for (std::size_t index = variants.size(); index-- > 0;) {
        const ConfigVariant& part = variants[index];
        const auto whole = std::ranges::find_if(variants, [&](const ConfigVariant& other) {
            const bool mustBeEqual = areProfiles && part.settings.contains(kBootstrapKey);
            return &other != &part && includesVariant(other, part) && (!mustBeEqual || includesVariant(part, other));
        });
        if (whole == variants.end()) {
            continue;
        }
        if (!areProfiles) {
            whole->settings.insert(part.settings.begin(), part.settings.end());
        }
        variants.erase(variants.begin() + static_cast<std::ptrdiff_t>(index));
    }
}

// The entries of one set of active profiles.
class ProfileReading {
public:
    ProfileReading(const FlatConfig& flat, const PlacedEntries& all, const std::string& profiles) {
        std::map<std::string, std::string> values;
        const bool isOwnAlone = !flat.ownProfile.empty() && profiles == kDefaultVariant;
        for (const PlacedEntry* active : activeEntries(all, flat.ownProfile + ',' + (isOwnAlone ? "" : profiles))) {
            const PlacedEntry& placed = *active;
            values[placed.dotted] = placed.entry.value;
            noteSource(placed);
            if (placed.placement.kind != KeyPlacement::Kind::Other) {
                m_entries.push_back(&placed);
            }
            if (placed.placement.key == "config.providers") {
                m_providers = splitList(placed.entry.value, ",");
            }
        }
        std::ranges::stable_sort(m_entries, {}, [](const PlacedEntry* placed) { return placed->placement.rank; });
        m_placeholders.emplace(flat.variables.value_or(std::move(values)), m_providers, flat.hasShellPlaceholders);
        if (!flat.variablesFile.empty()) {
            m_common.otherFiles.push_back(flat.variablesFile);
        }
        for (const PlacedEntry& placed : all) {
            if (placed.placement.kind != KeyPlacement::Kind::Other &&
                placed.section->condition.find('(') != std::string::npos) {
                m_common.doubt = fmt::format("The profile expression \"{}\" has parentheses, which are not understood",
                                             placed.section->condition);
            }
        }
    }

    // One for each client. A prefix of the application's own is a client if it has bootstrap servers.
    std::vector<ConfigVariant> variants() {
        std::set<Client> clients;
        for (const PlacedEntry* placed : m_entries) {
            const KeyPlacement& place = placed->placement;
            if (place.kind == KeyPlacement::Kind::Setting && place.hasFrameworkPrefix) {
                clients.insert({Client{}, Client{false, place.client}});
            } else if (place.key == kBootstrapKey) {
                clients.insert({true, place.client});
            }
        }
        if (clients.empty()) {
            clients.insert({true, ""});
        }
        std::vector<ConfigVariant> variants;
        for (const Client& client : clients) {
            if (variants.size() <= kMaxConfigClients) {
                variants.push_back(variantOf(client));
            }
        }
        for (const PlacedEntry* placed : m_entries) {
            const KeyPlacement& place = placed->placement;
            const bool isOfClient = place.hasFrameworkPrefix || clients.contains({true, place.client});
            const bool isLost = place.kind == KeyPlacement::Kind::Unknown
                                    ? isOfClient || place.concernsKafkaSecurity
                                    : !isOfClient && place.concernsKafkaSecurity && !placed->entry.value.empty();
            if (isLost && !m_placeholders->wasUsed(placed->dotted)) {
                addUnplaced(*placed, variants);
            }
        }
        return variants;
    }

private:
    struct Client {
        bool hasOwnPrefix = false;
        std::string name = {};
        bool operator<(const Client& other) const {
            return std::tie(hasOwnPrefix, name) < std::tie(other.hasOwnPrefix, other.name);
        }
    };

    void noteSource(const PlacedEntry& placed) {
        const ConfigSection& section = *placed.section;
        if (!section.problem.empty()) {
            m_common.doubt = section.problem.substr(0, section.problem.find_last_not_of('.') + 1);
        } else if (!section.file.empty() && std::ranges::count(m_common.otherFiles, section.file) == 0) {
            m_common.otherFiles.push_back(section.file);
        }
        m_common.hasImports = m_common.hasImports || placed.dotted == "spring.config.import" ||
                              placed.dotted == "quarkus.config.locations" || placed.entry.key == kComposeImportKey;
    }

    // Which of two protocols counts depends on the release of Spring Boot, so TLS is not given up for that.
    static void set(const PlacedEntry& placed, bool overridesMap, ConfigVariant& variant) {
        const std::string& key = placed.placement.key;
        FileProperty& setting = variant.settings[key];
        const auto hasTls = [](const std::string& protocol) { return asciiLowered(protocol).ends_with("ssl"); };
        if (overridesMap && key == kSecurityProtocolKey && hasTls(setting.value) && !hasTls(placed.entry.value)) {
            variant.unplaced.push_back(setting);
        }
        setting = {{key, placed.entry.value, placed.entry.line}, placed.section->file};
    }

    ConfigVariant variantOf(const Client& client) {
        // A URL has a slash before the drive letter, which a Windows path must not have.
        static const TextPattern s_resourcePrefix("^(?:file:(?://)?(?:/(?=[A-Za-z]:))?|classpath:/?)");
        ConfigVariant variant = m_common;
        variant.name = client.hasOwnPrefix && client.name.empty() ? "top-level" : client.name;
        std::map<std::string, bool> isOfMap;
        for (const PlacedEntry* placed : m_entries) {
            const KeyPlacement& place = placed->placement;
            const bool isCommon = place.hasFrameworkPrefix && place.client.empty();
            if (place.kind == KeyPlacement::Kind::Setting && place.hasFrameworkPrefix != client.hasOwnPrefix &&
                (isCommon || place.client == client.name)) {
                set(*placed, std::exchange(isOfMap[place.key], !place.overridesMaps) && place.overridesMaps, variant);
            }
        }
        bool usesEnvironment = false;
        for (auto& [key, setting] : variant.settings) {
            setting.value = m_placeholders->expand(setting.value);
            usesEnvironment |= setting.value.find(fmt::format("${{{}:", kEnvironmentProvider)) != std::string::npos;
            if (const ConfigKey* known = findConfigKey(key); known != nullptr && known->kind == ConfigKeyKind::Path) {
                setting.value = s_resourcePrefix.replaced(setting.value, "");
            }
        }
        // An empty value unsets a key, except that it turns hostname verification off.
        std::erase_if(variant.settings, [](const auto& setting) {
            return setting.second.value.empty() && !setting.first.ends_with("endpoint.identification.algorithm");
        });
        joinJaasParts(variant.settings);
        joinSecuritySwitches(variant);
        if (usesEnvironment) {
            const std::string classKey = fmt::format("config.providers.{}.class", kEnvironmentProvider);
            variant.settings[classKey] = {{classKey, "org.apache.kafka.common.config.provider.EnvVarConfigProvider"}};
            std::vector<std::string> providers = m_providers;
            providers.emplace_back(kEnvironmentProvider);
            variant.settings["config.providers"] = {{"config.providers", fmt::format("{}", fmt::join(providers, ","))}};
        }
        return variant;
    }

    // A key that only repeats a variant's value loses nothing.
    void addUnplaced(const PlacedEntry& placed, std::vector<ConfigVariant>& variants) {
        const std::string value = m_placeholders->expand(placed.entry.value);
        for (ConfigVariant& variant : variants) {
            const auto same = variant.settings.find(placed.placement.key);
            if (same == variant.settings.end() || same->second.value != value) {
                variant.unplaced.push_back({{placed.entry.key, {}, placed.entry.line}, placed.section->file});
            }
        }
    }

    std::vector<const PlacedEntry*> m_entries;  // the later overrides the earlier
    std::vector<std::string> m_providers;
    ConfigVariant m_common;  // what all clients have
    std::optional<Placeholders> m_placeholders;
};

std::vector<ConfigVariant> variantsOfProfile(const FlatConfig& flat, const PlacedEntries& entries,
                                             const std::string& profile) {
    std::vector<ConfigVariant> variants = ProfileReading(flat, entries, profile).variants();
    if (variants.size() <= kMaxConfigClients) {
        dropIncludedVariants(variants, false);
    }
    for (ConfigVariant& variant : variants) {
        if (variant.name.empty() || variants.size() == 1) {
            variant.name = profile;
        } else if (profile != kDefaultVariant) {
            variant.name = profile + '/' + variant.name;
        }
    }
    return variants;
}

// Those that are read: the selected or activated ones, or else each that is a choice.
std::vector<std::string> profilesToRead(const FlatConfig& flat, const PlacedEntries& entries,
                                        const std::string& selection, std::vector<std::string>& warnings) {
    const std::vector<std::string> names = profileNames(flat, false);
    const std::string selected = selection.substr(0, selection.find('/'));
    const ActivatedProfiles activated = activatedProfiles(entries);
    const bool isQuarkus = std::ranges::any_of(entries, [](const PlacedEntry& placed) {
        return placed.dotted.starts_with("quarkus.") || placed.dotted.starts_with("mp.messaging.");
    });
    const auto isKnown = [&](const std::string& profile) {
        const std::string group = "spring.profiles.group." + dottedKey(profile);
        const bool isBuiltIn = isQuarkus && (profile == "prod" || profile == "dev" || profile == "test");
        return isBuiltIn || profile == activated.profiles || std::ranges::count(names, profile) > 0 ||
               std::ranges::count(entries, group, &PlacedEntry::dotted) > 0;
    };
    if (!selection.empty()) {
        return isKnown(selected) || std::ranges::all_of(splitList(selected, ","), isKnown) ? std::vector{selected}
                                                                                           : names;
    }
    if (!flat.ownProfile.empty()) {
        return {kDefaultVariant};
    }
    if (!activated.profiles.empty()) {
        warnings.push_back(activated.variable.empty()
                               ? fmt::format("activates the profile {}, which is used", activated.profiles)
                               : fmt::format("is read with the profile {}, which {} activates", activated.profiles,
                                             activated.variable));
        return {activated.profiles};
    }
    // The framework leaves the files of other profiles unread. They are a choice where nothing else connects.
    const bool connects = std::ranges::any_of(entries, [](const PlacedEntry& placed) {
        return placed.section->isOffered && placed.placement.kind != KeyPlacement::Kind::Other;
    });
    std::set<std::string> unread;
    for (const PlacedEntry& placed : entries) {
        if (connects && !placed.section->isOffered && placed.placement.kind != KeyPlacement::Kind::Other &&
            placed.section->profiles != kDefaultVariant) {
            unread.insert(placed.section->profiles);
        }
    }
    if (!unread.empty()) {
        warnings.push_back(fmt::format("activates no profile. These have files with other connection settings: {}",
                                       fmt::join(unread, ", ")));
    }
    return profileNames(flat, connects);
}

}  // namespace

Result<ConfigVariants> configVariants(const FlatConfig& flat, const std::string& name, const std::string& selection) {
    const PlacedEntries entries = placedEntries(flat);
    ConfigVariants result;
    const std::vector<std::string> profiles = profilesToRead(flat, entries, selection, result.warnings);
    for (const std::string& profile : profiles) {
        std::ranges::move(variantsOfProfile(flat, entries, profile), std::back_inserter(result.variants));
        if (profiles.size() > kMaxConfigProfiles || result.variants.size() > kMaxConfigClients) {
            return securityError(
                message::kBadConfig,
                fmt::format("{} has more than {} profiles or {} clients", name, kMaxConfigProfiles, kMaxConfigClients),
                "Copy the settings of one into a file of their own.");
        }
    }
    if (const auto selected = std::ranges::find(result.variants, selection, &ConfigVariant::name);
        selected != result.variants.end()) {
        return ConfigVariants{{*selected}, {}};
    }
    dropIncludedVariants(result.variants, true);
    if (!selection.empty() && profiles != std::vector{selection}) {
        std::vector<std::string> choices;
        std::ranges::transform(result.variants, std::back_inserter(choices), &ConfigVariant::name);
        return securityError(message::kBadConfig, fmt::format("{} has no profile \"{}\"", name, selection),
                             fmt::format("Use one of: {}.", fmt::join(choices, ", ")));
    }
    if (const std::string& only = result.variants.front().name;
        result.variants.size() == 1 && only != kDefaultVariant && result.warnings.empty()) {
        result.isInactive = selection.empty() &&
                            std::ranges::count(profileNames(flat, true), only.substr(0, only.find('/'))) == 0 &&
                            profiles.size() > 1;
        result.warnings.push_back(fmt::format("has its connection settings in {}, which is used", only));
    }
    return result;
}

}  // namespace brokerscope::detail
