#include "core/workbench/config/config_profiles.h"

#include "core/base/strings/text_conversion.h"
#include "core/security/config_text.h"
#include "core/workbench/config/placeholders.h"
#include "core/workbench/config/regex_pattern.h"

#include <fmt/ranges.h>
#include <set>

namespace brokerscope {
namespace {

// Spring's profile expressions, without parentheses.
bool isConditionMet(const std::string& condition, const std::vector<std::string>& profiles) {
    const auto isMet = [&profiles](const std::string& term) {
        const bool isNegated = term.starts_with('!');
        return (std::ranges::count(profiles, trimmed(std::string_view(term).substr(isNegated ? 1 : 0))) > 0) !=
               isNegated;
    };
    return condition.empty() || std::ranges::any_of(splitList(condition, ",|"), [&isMet](const std::string& terms) {
               return std::ranges::all_of(splitList(terms, "&"), isMet);
           });
}

bool isActive(const ConfigSection& section, const std::vector<std::string>& profiles) {
    return isConditionMet(section.condition, profiles) && isConditionMet(section.profiles, profiles);
}

void insertProfiles(const std::string& list, std::ptrdiff_t at, std::vector<std::string>& profiles) {
    for (std::string& added : splitList(list, ",")) {
        if (profiles.size() < kMaxConfigProfiles && std::ranges::count(profiles, added) == 0) {
            profiles.insert(profiles.begin() + at++, std::move(added));
        }
    }
}

// Spring's includes and Quarkus's parent come before the profiles that are activated, and a group's members after it.
std::vector<std::string> withAddedProfiles(const PlacedEntries& entries, std::vector<std::string> profiles) {
    for (std::size_t count = 0; count != profiles.size();) {
        count = profiles.size();
        for (const PlacedEntry& placed : entries) {
            const bool isBelow = includesProfiles(placed);
            const auto group = std::ranges::find_if(profiles, [&placed](const std::string& profile) {
                return placed.dotted.starts_with("spring.profiles.group.") &&
                       placed.dotted == "spring.profiles.group." + dottedKey(profile);
            });
            if ((!isBelow && group == profiles.end()) || !isActive(*placed.section, profiles)) {
                continue;
            }
            insertProfiles(placed.entry.value, isBelow ? 0 : group - profiles.begin() + 1, profiles);
        }
    }
    return profiles;
}

// The profiles are not known yet, so only the entries outside of them fill these placeholders.
void expandActivations(const FlatConfig& flat, PlacedEntries& entries) {
    std::map<std::string, std::string> values;
    for (const PlacedEntry& placed : entries) {
        if (placed.section->condition.empty()) {
            values[placed.dotted] = placed.entry.value;
        }
    }
    Placeholders placeholders(std::move(values), {}, flat.hasShellPlaceholders);
    for (PlacedEntry& placed : entries) {
        if (placed.dotted.starts_with("spring.profiles.") || placed.dotted == "quarkus.profile" ||
            includesProfiles(placed)) {
            placed.entry.value = withEnvironmentValues(placeholders.expand(placed.entry.value));
        }
    }
}

}  // namespace

bool includesProfiles(const PlacedEntry& placed) {
    return placed.dotted == "spring.profiles.include" || placed.dotted == "spring.main.cloud.platform" ||
           placed.dotted == "quarkus.config.profile.parent";
}

bool hasUnfilledProfile(std::string_view profiles) {
    return profiles.find_first_of("$@{") != std::string_view::npos;
}

PlacedEntries placedEntries(const FlatConfig& flat) {
    static const RegexPattern s_index(R"(\[\d+\]$)");
    static const RegexPattern s_variableName(R"(\A[A-Z0-9_]+\z)");
    PlacedEntries placed;
    for (const ConfigSection& section : flat.sections) {
        if (!section.problem.empty()) {
            placed.push_back({{}, {}, {}, &section});
        }
        for (const Property& written : section.entries) {
            const Property entry{s_index.replaced(written.key, ""), written.value, written.line};
            const bool isFurtherElement = entry.key != written.key && !written.key.ends_with("[0]");
            if (isFurtherElement && !placed.empty() && placed.back().entry.key == entry.key) {
                placed.back().entry.value += ',' + entry.value;
            } else {
                // Spring binds such a name only in the environment. In a file, it can fill a placeholder.
                const bool isVariable = section.isImported && s_variableName.isIn(entry.key);
                placed.push_back(
                    {entry, dottedKey(entry.key), isVariable ? ConfigKeyPlacement() : placeKey(entry), &section});
            }
        }
    }
    expandActivations(flat, placed);
    return placed;
}

std::vector<const PlacedEntry*> activeEntries(const PlacedEntries& all, const std::string& profiles) {
    const std::vector<std::string> active = withAddedProfiles(all, splitList(profiles, ","));
    std::map<const ConfigSection*, std::ptrdiff_t> ranks;  // -1: it does not apply
    std::vector<const PlacedEntry*> entries;
    for (const PlacedEntry& placed : all) {
        const auto [rank, isNew] = ranks.try_emplace(placed.section, -1);
        if (isNew && isActive(*placed.section, active)) {
            const std::vector<std::string> own = splitList(placed.section->profiles, ",");
            rank->second = active.rend() - std::find_first_of(active.rbegin(), active.rend(), own.begin(), own.end());
        }
        if (rank->second >= 0) {
            entries.push_back(&placed);
        }
    }
    std::ranges::stable_sort(entries, {}, [&ranks](const PlacedEntry* placed) {
        return std::pair(placed->section->layer, ranks.at(placed->section));
    });
    return entries;
}

std::vector<std::string> profileNames(const FlatConfig& flat, bool isOnlyOffered) {
    std::vector<std::string> names{kDefaultVariant};
    std::set<std::string> seen{kDefaultVariant};
    for (const ConfigSection& section : flat.sections) {
        for (const std::string& terms : splitList(section.condition, ",|")) {
            // "a & b" needs both profiles, and "!a" differs from the default only with a.
            const std::string name = fmt::format("{}", fmt::join(splitList(terms, "&! ()"), ","));
            if ((section.isOffered || !isOnlyOffered) && seen.insert(name).second) {
                names.push_back(name);
            }
        }
    }
    return names;
}

ActivatedProfiles activatedProfiles(const FlatConfig& flat, const PlacedEntries& entries) {
    std::string active;
    std::string fallback;
    for (const PlacedEntry* placed : activeEntries(entries, {})) {
        const bool isOfProfile = !placed->section->condition.empty();
        if (!isOfProfile && (placed->dotted == "spring.profiles.active" || placed->dotted == "quarkus.profile")) {
            active = placed->entry.value;
        } else if (!isOfProfile && placed->dotted == "spring.profiles.default") {
            fallback = placed->entry.value;
        }
    }
    ActivatedProfiles result{active.empty() ? fallback : active, {}};
    // A file of variables has no framework: it is an environment itself.
    const char* variable = flat.framework == ConfigFramework::Quarkus ? "QUARKUS_PROFILE" : "SPRING_PROFILES_ACTIVE";
    if (flat.framework != ConfigFramework::Unknown && !qEnvironmentVariableIsEmpty(variable)) {
        result = {qEnvironmentVariable(variable).toStdString(), variable};
    }
    result.isUnknown = hasUnfilledProfile(result.profiles);
    result.profiles = result.isUnknown ? "" : fmt::format("{}", fmt::join(splitList(result.profiles, ", "), ","));
    return result;
}

}  // namespace brokerscope
