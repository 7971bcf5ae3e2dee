#pragma once

#include "core/workbench/config/detail/flat_config.h"

#include <map>

namespace brokerscope::detail {

struct FileProperty : Property {
    std::string file = {};  // empty: the one that was named
};

// One way to connect that a file describes: the settings of one profile, and of one client if its clients differ.
struct ConfigVariant {
    std::string name;                              // "default", "prod", "consumer" or "prod/consumer"
    std::map<std::string, FileProperty> settings;  // by Kafka's key, with placeholders expanded
    std::vector<FileProperty> unplaced = {};       // security keys that are not among the settings, as written
    std::vector<std::string> otherFiles = {};      // that were read for it
    std::string doubt = {};                        // what was not understood, although it may decide the connection
    bool hasImports = false;                       // which are not read
};

struct ConfigVariants {
    std::vector<ConfigVariant> variants;  // those that connect differently; at least one
    std::vector<std::string> warnings;    // each continues a sentence that starts with the file's name
    bool isInactive = false;              // the only variant is in the file of a profile that nothing activates
};

// `selection` is a variant's name, or active profiles separated by commas. If it is empty, a profile that the file
// activates is selected, and without one the result has every variant. Errors: BadConfig, for an unknown selection and
// for too many variants.
Result<ConfigVariants> configVariants(const FlatConfig& flat, const std::string& name, const std::string& selection);

}  // namespace brokerscope::detail
