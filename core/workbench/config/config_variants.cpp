#include "core/workbench/config/config_variants.h"

#include "core/base/strings/ascii.h"
#include "core/security/compound_settings.h"
#include "core/security/config_keys.h"
#include "core/security/config_text.h"
#include "core/security/security_error.h"
#include "core/workbench/config/config_profiles.h"
#include "core/workbench/config/key_placement.h"
#include "core/workbench/config/placeholders.h"
#include "core/workbench/config/regex_pattern.h"

#include <QProcess>

#include <fmt/ranges.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxConfigClients = 64;
constexpr const char* kBootstrapKey = "bootstrap.servers";
constexpr const char* kSecurityProtocolKey = "security.protocol";

// Spring's `jaas` block is the JVM's login, which sasl.jaas.config overrides.
void joinJaasParts(std::map<std::string, FileProperty>& settings) {
    static const RegexPattern s_special(R"((["\\]))");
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

// A variable that the framework would prefer to the files, and that no placeholder brings in. Empty: there is none.
std::string overridingVariable(const FlatConfig& flat) {
    static const RegexPattern s_spring(R"(\ASPRING_(?:APPLICATION_JSON|CONFIG_|PROFILES_(?:INCLUDE|DEFAULT|GROUP))"
                                       R"(|(?:KAFKA|CLOUD_STREAM)_\w*(?:BOOTSTRAP|BROKERS|SECURITY|SASL|SSL|JAAS)))");
    static const RegexPattern s_quarkus(
        R"(\A(?:QUARKUS_CONFIG_|(?:KAFKA|MP_MESSAGING_\w+)_(?:BOOTSTRAP_SERVERS|SECURITY_PROTOCOL|SASL_|SSL_)))");
    if (flat.framework == ConfigFramework::Unknown) {
        return {};
    }
    const RegexPattern& overriding = flat.framework == ConfigFramework::Quarkus ? s_quarkus : s_spring;
    std::set<std::string> names;
    for (const QString& name : QProcessEnvironment::systemEnvironment().keys()) {
        if (overriding.isIn(name.toStdString())) {
            names.insert(name.toStdString());
        }
    }
    std::string values;
    for (const ConfigSection& section : flat.sections) {
        for (const Property& entry : section.entries) {
            values += entry.value.find("${") != std::string::npos ? entry.value : "";
            // An imported .env file may also be loaded into the application's environment.
            if (section.isImported && (overriding.isIn(entry.key) || entry.key == "SPRING_PROFILES_ACTIVE")) {
                names.insert(entry.key);
            }
        }
    }
    const auto unused = std::ranges::find_if(
        names, [&values](const std::string& name) { return values.find("${" + name) == std::string::npos; });
    return unused != names.end() ? *unused : std::string();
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
            if (placed.placement.kind != ConfigKeyPlacement::Kind::Other) {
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
            const std::string& condition = placed.section->condition;
            const bool mayConnect =
                placed.placement.kind != ConfigKeyPlacement::Kind::Other || placed.entry.key.empty();
            if (mayConnect && (condition.find('(') != std::string::npos || hasUnfilledProfile(condition))) {
                m_common.doubt = fmt::format(
                    "The profile expression \"{}\" has parentheses or a placeholder, which are not understood",
                    condition);
            }
        }
        if (const std::string variable = overridingVariable(flat); !variable.empty()) {
            m_common.doubt = fmt::format("The variable {} may override the file, and is not applied", variable);
        }
    }

    // One for each client. A prefix of the application's own is a client if it has bootstrap servers.
    std::vector<ConfigVariant> variants() {
        std::set<Client> clients;
        for (const PlacedEntry* placed : m_entries) {
            const ConfigKeyPlacement& place = placed->placement;
            if (place.kind == ConfigKeyPlacement::Kind::Setting && place.hasFrameworkPrefix) {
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
            const ConfigKeyPlacement& place = placed->placement;
            const bool isOfClient = place.hasFrameworkPrefix || clients.contains({true, place.client});
            const bool isLost = place.kind == ConfigKeyPlacement::Kind::Unknown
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
        const bool isImport = placed.dotted == "spring.config.import" || placed.dotted == "quarkus.config.locations";
        const bool addsProfiles = includesProfiles(placed) || placed.dotted.starts_with("spring.profiles.group.");
        if (placed.entry.key == "quarkus.config.locations") {
            m_common.doubt = "quarkus.config.locations names other files, which are not read";
        } else if (placed.dotted == "spring.application.json" &&
                   placed.entry.value.find("kafka") != std::string::npos) {
            m_common.doubt = placed.entry.key + " has Kafka settings, which are not read";
        } else if (addsProfiles && hasUnfilledProfile(placed.entry.value)) {
            m_common.doubt = placed.entry.key + " has an unfilled placeholder";
        } else if (isImport || placed.entry.key == kComposeImportKey) {
            m_common.hasImports = true;
        }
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
        static const RegexPattern s_resourcePrefix("^(?:file:(?://)?(?:/(?=[A-Za-z]:))?|classpath:/?)");
        ConfigVariant variant = m_common;
        variant.name = client.hasOwnPrefix && client.name.empty() ? "top-level" : client.name;
        std::map<std::string, bool> isOfMap;
        for (const PlacedEntry* placed : m_entries) {
            const ConfigKeyPlacement& place = placed->placement;
            const bool isCommon = place.hasFrameworkPrefix && place.client.empty();
            if (place.kind == ConfigKeyPlacement::Kind::Setting && place.hasFrameworkPrefix != client.hasOwnPrefix &&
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

// Whether any setting depends on the profile.
bool hasProfile(const FlatConfig& flat, const PlacedEntries& entries, const std::string& profile) {
    const std::string group = "spring.profiles.group." + dottedKey(profile);
    const bool isBuiltIn =
        flat.framework == ConfigFramework::Quarkus && (profile == "prod" || profile == "dev" || profile == "test");
    const auto isNamedIn = [&profile](const ConfigSection& section) {
        return std::ranges::count(splitList(section.condition + ',' + section.profiles, ",|&! ()"), profile) > 0;
    };
    return isBuiltIn || std::ranges::any_of(flat.sections, isNamedIn) ||
           std::ranges::count(entries, group, &PlacedEntry::dotted) > 0;
}

// Without those that change nothing, so that the name remains a valid selection when others are activated.
std::string effectiveProfiles(const FlatConfig& flat, const PlacedEntries& entries, const std::string& activated) {
    std::vector<std::string> profiles = splitList(activated, ",");
    if (profiles.size() > kMaxConfigProfiles) {
        return activated;
    }
    std::erase_if(profiles, [&](const std::string& profile) { return !hasProfile(flat, entries, profile); });
    if (profiles.empty()) {
        return hasProfile(flat, entries, kDefaultVariant) ? activated : kDefaultVariant;
    }
    return fmt::format("{}", fmt::join(profiles, ","));
}

// Those that are read: the selected or activated ones, or else each that is a choice.
std::vector<std::string> profilesToRead(const FlatConfig& flat, const PlacedEntries& entries,
                                        const std::string& selection, std::vector<std::string>& warnings) {
    const ActivatedProfiles activated = activatedProfiles(flat, entries);
    if (!selection.empty()) {
        const std::string selected = selection.substr(0, selection.find('/'));
        const bool isKnown = std::ranges::all_of(splitList(selected, ","), [&](const std::string& profile) {
            return profile == kDefaultVariant || std::ranges::count(splitList(activated.profiles, ","), profile) > 0 ||
                   hasProfile(flat, entries, profile);
        });
        return isKnown ? std::vector{selected} : profileNames(flat, false);
    }
    if (!flat.ownProfile.empty()) {
        return {kDefaultVariant};
    }
    if (!activated.profiles.empty()) {
        warnings.push_back(activated.variable.empty()
                               ? fmt::format("activates the profile {}, which is used", activated.profiles)
                               : fmt::format("is read with the profile {}, which {} activates", activated.profiles,
                                             activated.variable));
        return {effectiveProfiles(flat, entries, activated.profiles)};
    }
    // Only Spring runs without a profile. The files of its profiles are then a choice where nothing else connects.
    const bool connects =
        flat.framework == ConfigFramework::Spring && !activated.isUnknown &&
        std::ranges::any_of(entries, [](const PlacedEntry& placed) {
            return placed.section->isOffered && placed.placement.kind != ConfigKeyPlacement::Kind::Other;
        });
    std::set<std::string> unread;
    for (const PlacedEntry& placed : entries) {
        if (connects && !placed.section->isOffered && placed.placement.kind != ConfigKeyPlacement::Kind::Other &&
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

Result<std::vector<ConfigVariant>> variantsOfProfiles(const FlatConfig& flat, const PlacedEntries& entries,
                                                      const std::vector<std::string>& profiles,
                                                      const std::string& name) {
    std::vector<ConfigVariant> variants;
    for (const std::string& profile : profiles) {
        std::ranges::move(variantsOfProfile(flat, entries, profile), std::back_inserter(variants));
        if (profiles.size() > kMaxConfigProfiles || variants.size() > kMaxConfigClients) {
            return securityError(
                MessageId::BadConfig,
                fmt::format("{} has more than {} profiles or {} clients", name, kMaxConfigProfiles, kMaxConfigClients),
                "Copy the settings of one into a file of their own.");
        }
    }
    return variants;
}

// Which profile was active when the address was saved is not known, so the address must identify it.
ConfigVariants variantOfSavedAddress(ConfigVariants current, std::vector<ConfigVariant> all, const std::string& address,
                                     bool areSeveralActive) {
    const auto hasAddress = [&address](const ConfigVariant& variant) {
        const auto own = variant.settings.find(kBootstrapKey);
        return own != variant.settings.end() && sharesAddress(own->second.value, address);
    };
    if (current.variants.size() == 1 && hasAddress(current.variants.front())) {
        return {current.variants, current.warnings};
    }
    all.insert(all.begin(), current.variants.begin(), current.variants.end());
    ConfigVariants distinct{
        {}, {}, "has several profiles, and the saved address " + address + " does not identify one"};
    for (ConfigVariant& variant : all) {
        const auto isEqual = [&variant](const ConfigVariant& other) {
            return includesVariant(other, variant) && includesVariant(variant, other);
        };
        const bool isEmpty = includesVariant({}, variant);
        if (!isEmpty && std::ranges::none_of(distinct.variants, isEqual)) {
            distinct.variants.push_back(std::move(variant));
        }
    }
    if (distinct.variants.size() <= 1) {
        return current;
    }
    // One profile alone may lack the security that another one adds.
    if (areSeveralActive || std::ranges::count_if(distinct.variants, hasAddress) != 1) {
        return distinct;
    }
    const ConfigVariant& found = *std::ranges::find_if(distinct.variants, hasAddress);
    return {{found}, {fmt::format("is read with the profile {}, which has the saved address", found.name)}};
}

}  // namespace

bool sharesAddress(const std::string& first, const std::string& second) {
    // Neither a listener's prefix nor the default port makes a difference.
    static const RegexPattern s_optionalParts(R"(\w+://|:9092\b)");
    const auto addressesOf = [](const std::string& list) {
        return splitList(s_optionalParts.replaced(asciiLowered(withEnvironmentValues(list)), ""), ", \t\r\n");
    };
    const std::vector<std::string> ours = addressesOf(first);
    return std::ranges::find_first_of(ours, addressesOf(second)) != ours.end();
}

Result<ConfigVariants> configVariants(const FlatConfig& flat, const std::string& name, const std::string& selection,
                                      const std::string& savedAddress) {
    const PlacedEntries entries = placedEntries(flat);
    ConfigVariants result;
    const std::vector<std::string> profiles = profilesToRead(flat, entries, selection, result.warnings);
    auto variants = variantsOfProfiles(flat, entries, profiles, name);
    if (!variants) {
        return std::unexpected(variants.error());
    }
    result.variants = std::move(*variants);
    if (const auto selected = std::ranges::find(result.variants, selection, &ConfigVariant::name);
        selected != result.variants.end()) {
        return ConfigVariants{{*selected}, {}};
    }
    dropIncludedVariants(result.variants, true);
    if (!selection.empty() && profiles != std::vector{selection}) {
        std::vector<std::string> choices;
        std::ranges::transform(result.variants, std::back_inserter(choices), &ConfigVariant::name);
        return securityError(MessageId::BadConfig, fmt::format("{} has no profile \"{}\"", name, selection),
                             fmt::format("Use one of: {}.", fmt::join(choices, ", ")));
    }
    const std::string only = result.variants.front().name;
    const std::string profile = only.substr(0, only.find('/'));
    const bool isGuess = selection.empty() && profiles.size() > 1 && profile != kDefaultVariant;
    if (result.variants.size() > 1) {
        result.question = "has several profiles that connect differently";
    } else if (isGuess && !result.warnings.empty() && std::ranges::count(profiles, profile) > 0) {
        // The files of other profiles are as likely as this one.
        variants = variantsOfProfiles(flat, entries, profileNames(flat, false), name);
        result = {variants.value_or(result.variants), {}, "activates no profile, and has its address only in profiles"};
        dropIncludedVariants(result.variants, true);
    } else if (only != kDefaultVariant && result.warnings.empty()) {
        if (isGuess && std::ranges::count(profileNames(flat, true), profile) == 0) {
            result.question = "has connection settings only in a profile that is not active";
        }
        result.warnings.push_back(fmt::format("has its connection settings in {}, which is used", only));
    }
    if (savedAddress.empty() || !selection.empty() || !flat.ownProfile.empty()) {
        return result;
    }
    const bool areSeveralActive = activatedProfiles(flat, entries).profiles.find(',') != std::string::npos;
    return variantsOfProfiles(flat, entries, profileNames(flat, false), name)
        .transform([&](std::vector<ConfigVariant> all) {
            return variantOfSavedAddress(std::move(result), std::move(all), savedAddress, areSeveralActive);
        });
}

}  // namespace brokerscope
