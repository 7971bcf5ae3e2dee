#pragma once

#include "core/workbench/config/detail/flat_config.h"
#include "core/workbench/config/detail/key_placement.h"

// Which entries of a configuration apply with which profiles, and in what order.
namespace brokerscope::detail {

inline constexpr std::size_t kMaxConfigProfiles = 32;
inline constexpr const char* kDefaultVariant = "default";

struct PlacedEntry {
    Property entry;
    std::string dotted;
    KeyPlacement placement;
    const ConfigSection* section = nullptr;
};
using PlacedEntries = std::vector<PlacedEntry>;

// The elements of a list become one value, with commas. A section's problem is an entry without a key. Borrows `flat`.
PlacedEntries placedEntries(const FlatConfig& flat);

// Those that apply with these profiles and the ones that they activate. A later one overrides an earlier one.
std::vector<const PlacedEntry*> activeEntries(const PlacedEntries& all, const std::string& profiles);

// kDefaultVariant, and the profiles that sections depend on.
std::vector<std::string> profileNames(const FlatConfig& flat, bool isOnlyOffered);

struct ActivatedProfiles {
    std::string profiles;  // empty: none, or that is left to a variable which is not set
    std::string variable;  // that activates them; empty: the file does
};
ActivatedProfiles activatedProfiles(const PlacedEntries& entries);

}  // namespace brokerscope::detail
