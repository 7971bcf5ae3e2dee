#include "core/workbench/config/detail/config_variants.h"

#include "core/base/ascii.h"
#include "core/security/config_keys.h"
#include "core/security/config_text.h"
#include "core/security/detail/compound_settings.h"
#include "core/security/security_error.h"
#include "core/workbench/config/detail/key_placement.h"
#include "core/workbench/config/detail/placeholders.h"
#include "core/workbench/config/detail/text_pattern.h"

#include <fmt/ranges.h>

namespace brokerscope::detail {
namespace {

constexpr std::size_t kMaxConfigProfiles = 32;
constexpr std::size_t kMaxConfigClients = 64;
constexpr const char* kDefaultVariant = "default";
constexpr const char* kBootstrapKey = "bootstrap.servers";

struct PlacedEntry {
    Property entry;
    std::string dotted;
    KeyPlacement placement;
    std::string condition;
};
using PlacedEntries = std::vector<PlacedEntry>;

// The elements of a list become one value, with commas.
PlacedEntries placedEntries(const FlatConfig& flat) {
    static const TextPattern s_index(R"(\[\d+\]$)");
    PlacedEntries placed;
    for (const ConfigSection& section : flat.sections) {
        for (const Property& written : section.entries) {
            const Property entry{s_index.replaced(written.key, ""), written.value, written.line};
            const bool isFurtherElement = entry.key != written.key && !written.key.ends_with("[0]");
            if (isFurtherElement && !placed.empty() && placed.back().entry.key == entry.key) {
                placed.back().entry.value += ',' + entry.value;
            } else {
                placed.push_back({entry, dottedKey(entry.key), placeKey(entry), section.condition});
            }
        }
    }
    return placed;
}

// Spring's profile expressions, without parentheses.
bool isActive(const std::string& condition, const std::vector<std::string>& profiles) {
    const auto isMet = [&profiles](const std::string& term) {
        const bool isNegated = term.starts_with('!');
        return (std::ranges::count(profiles, trimBlanks(std::string_view(term).substr(isNegated ? 1 : 0))) > 0) !=
               isNegated;
    };
    return condition.empty() || std::ranges::any_of(splitList(condition, ",|"), [&isMet](const std::string& terms) {
               return std::ranges::all_of(splitList(terms, "&"), isMet);
           });
}

void addProfiles(const std::string& list, std::vector<std::string>& profiles) {
    for (std::string& added : splitList(list, ",")) {
        if (profiles.size() < kMaxConfigProfiles && std::ranges::count(profiles, added) == 0) {
            profiles.push_back(std::move(added));
        }
    }
}

// With those that Spring's includes and groups, and Quarkus's parent, activate too.
std::vector<std::string> withAddedProfiles(const PlacedEntries& entries, std::vector<std::string> profiles) {
    for (std::size_t index = 0; index < std::min(profiles.size(), kMaxConfigProfiles); ++index) {
        const std::string group = "spring.profiles.group." + dottedKey(profiles[index]);
        for (const PlacedEntry& placed : entries) {
            const bool adds = placed.dotted == group || placed.dotted == "spring.profiles.include" ||
                              placed.dotted == "quarkus.config.profile.parent";
            if (adds && isActive(placed.condition, profiles)) {
                addProfiles(placed.entry.value, profiles);
            }
        }
    }
    return profiles;
}

// Spring's `jaas` block is the JVM's login, which sasl.jaas.config overrides.
void joinJaasParts(std::map<std::string, Property>& settings) {
    static const TextPattern s_special(R"((["\\]))");
    Property jaas{std::string(kJaasKey), "", 0};
    std::string module = "com.sun.security.auth.module.Krb5LoginModule";
    bool isEnabled = true;
    auto part = settings.lower_bound(std::string(kJaasPartPrefix));
    for (; part != settings.end() && part->first.starts_with(kJaasPartPrefix); part = settings.erase(part)) {
        const auto& [key, value, line] = part->second;
        if (constexpr std::string_view kOption = "jaas.options."; key.starts_with(kOption)) {
            jaas.value += fmt::format(R"( {}="{}")", key.substr(kOption.size()), s_special.replaced(value, R"(\\1)"));
            jaas.line = line;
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

bool isConnectionKey(const std::string& key) {
    return key == kBootstrapKey || affectsSecurity(key);
}

// Whether `whole` connects as `part` says, and perhaps says more.
bool includesVariant(const ConfigVariant& whole, const ConfigVariant& part) {
    return (part.unplaced.empty() || !whole.unplaced.empty()) &&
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
    ProfileReading(const PlacedEntries& all, const std::string& profiles, bool isShell) {
        const std::vector<std::string> active = withAddedProfiles(all, splitList(profiles, ","));
        std::map<std::string, std::string> values;
        for (const PlacedEntry& placed : all) {
            if (!isActive(placed.condition, active)) {
                continue;
            }
            values[placed.dotted] = placed.entry.value;
            if (placed.placement.kind != KeyPlacement::Kind::Other) {
                m_entries.push_back(&placed);
            }
            if (placed.placement.key == "config.providers") {
                m_providers = splitList(placed.entry.value, ",");
            }
        }
        std::ranges::stable_sort(m_entries, {}, [](const PlacedEntry* placed) { return placed->placement.rank; });
        m_placeholders.emplace(std::move(values), m_providers, isShell);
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

    ConfigVariant variantOf(const Client& client) {
        // A URL has a slash before the drive letter, which a Windows path must not have.
        static const TextPattern s_resourcePrefix("^(?:file:(?://)?(?:/(?=[A-Za-z]:))?|classpath:/?)");
        ConfigVariant variant{client.hasOwnPrefix && client.name.empty() ? "top-level" : client.name, {}};
        for (const PlacedEntry* placed : m_entries) {
            const KeyPlacement& place = placed->placement;
            const bool isCommon = place.hasFrameworkPrefix && place.client.empty();
            if (place.kind == KeyPlacement::Kind::Setting && place.hasFrameworkPrefix != client.hasOwnPrefix &&
                (isCommon || place.client == client.name)) {
                variant.settings[place.key] = {place.key, placed->entry.value, placed->entry.line};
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
        if (usesEnvironment) {
            const std::string classKey = fmt::format("config.providers.{}.class", kEnvironmentProvider);
            variant.settings[classKey] = {classKey, "org.apache.kafka.common.config.provider.EnvVarConfigProvider"};
            std::vector<std::string> providers = m_providers;
            providers.emplace_back(kEnvironmentProvider);
            variant.settings["config.providers"] = {"config.providers", fmt::format("{}", fmt::join(providers, ","))};
        }
        return variant;
    }

    // A key that only repeats a variant's value loses nothing.
    void addUnplaced(const PlacedEntry& placed, std::vector<ConfigVariant>& variants) {
        const std::string value = m_placeholders->expand(placed.entry.value);
        for (ConfigVariant& variant : variants) {
            const auto same = variant.settings.find(placed.placement.key);
            if (same == variant.settings.end() || same->second.value != value) {
                variant.unplaced.push_back({placed.entry.key, {}, placed.entry.line});
            }
        }
    }

    std::vector<const PlacedEntry*> m_entries;  // the later overrides the earlier
    std::vector<std::string> m_providers;
    std::optional<Placeholders> m_placeholders;
};

std::vector<std::string> profileNames(const FlatConfig& flat) {
    std::vector<std::string> names{kDefaultVariant};
    std::set<std::string> seen{kDefaultVariant};
    for (const ConfigSection& section : flat.sections) {
        for (const std::string& terms : splitList(section.condition, ",|")) {
            // "a & b" needs both profiles, and "!a" differs from the default only with a.
            const std::string name = fmt::format("{}", fmt::join(splitList(terms, "&! "), ","));
            if (seen.insert(name).second) {
                names.push_back(name);
            }
        }
    }
    return names;
}

// Empty: the file activates none, or leaves that to a variable which is not set.
std::string activatedProfiles(const PlacedEntries& entries) {
    static const TextPattern s_variable(R"(\A\$\{([\w.]+)(?::(.*))?\}\z)");
    std::string profiles;
    for (const PlacedEntry& placed : entries) {
        if (placed.condition.empty() &&
            (placed.dotted == "spring.profiles.active" || placed.dotted == "quarkus.profile")) {
            profiles = placed.entry.value;
        }
    }
    if (const std::string variable = s_variable.captured(profiles); !variable.empty()) {
        profiles = qEnvironmentVariable(variable.c_str(), s_variable.match(profiles).captured(2)).toStdString();
    }
    return profiles.find_first_of("$@") == std::string::npos
               ? fmt::format("{}", fmt::join(splitList(profiles, ", "), ","))
               : "";
}

std::vector<ConfigVariant> variantsOfProfile(const PlacedEntries& entries, const std::string& profile, bool isShell) {
    std::vector<ConfigVariant> variants = ProfileReading(entries, profile, isShell).variants();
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

}  // namespace

Result<ConfigVariants> configVariants(const FlatConfig& flat, const std::string& name, const std::string& selection) {
    const PlacedEntries entries = placedEntries(flat);
    const std::vector<std::string> names = profileNames(flat);
    const std::string selectedProfiles = selection.substr(0, selection.find('/'));
    const std::string activated = activatedProfiles(entries);
    const auto isKnown = [&](const std::string& profile) {
        const std::string group = "spring.profiles.group." + dottedKey(profile);
        return profile == activated || std::ranges::count(names, profile) > 0 ||
               std::ranges::count(entries, group, &PlacedEntry::dotted) > 0;
    };
    ConfigVariants result;
    std::vector<std::string> profiles = names;
    if (!selection.empty() &&
        (isKnown(selectedProfiles) || std::ranges::all_of(splitList(selectedProfiles, ","), isKnown))) {
        profiles = {selectedProfiles};
    } else if (selection.empty() && !activated.empty()) {
        profiles = {activated};
        result.warnings.push_back(fmt::format("activates the profile {}, which is used", activated));
    }
    for (const std::string& profile : profiles) {
        std::ranges::move(variantsOfProfile(entries, profile, flat.hasShellPlaceholders),
                          std::back_inserter(result.variants));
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
        result.warnings.push_back(fmt::format("has its connection settings in {}, which is used", only));
    }
    return result;
}

}  // namespace brokerscope::detail
