#pragma once

#include "core/workbench/config/flat_config.h"
#include "core/workbench/config/key_placement.h"

// Which entries of a configuration apply with which profiles, and in what order.
namespace brokerscope {

inline constexpr std::size_t kMaxConfigProfiles = 32;
inline constexpr const char* kDefaultVariant = "default";

struct PlacedEntry {
    Property entry;
    std::string dotted;
    ConfigKeyPlacement placement;
    const ConfigSection* section = nullptr;
};
using PlacedEntries = std::vector<PlacedEntry>;

// The elements of a list become one value, with commas. A section's problem is an entry without a key. Placeholders in
// the keys that activate profiles are expanded. Borrows `flat`.
PlacedEntries placedEntries(const FlatConfig& flat);

// Those that apply with these profiles and the ones that they activate. A later one overrides an earlier one.
std::vector<const PlacedEntry*> activeEntries(const PlacedEntries& all, const std::string& profiles);

// kDefaultVariant, and the profiles that sections depend on.
std::vector<std::string> profileNames(const FlatConfig& flat, bool isOnlyOffered);

// Whether the entry activates profiles beside the selected ones, whatever those are.
bool includesProfiles(const PlacedEntry& placed);
// Whether a list of profiles has a placeholder that nothing filled.
bool hasUnfilledProfile(std::string_view profiles);

struct ActivatedProfiles {
    std::string profiles;    // empty: none, or they are unknown
    std::string variable;    // that activates them; empty: the file does
    bool isUnknown = false;  // that is left to a placeholder which nothing fills
};
ActivatedProfiles activatedProfiles(const FlatConfig& flat, const PlacedEntries& entries);

}  // namespace brokerscope
