#pragma once

#include "core/workbench/config/flat_config.h"

#include <map>

namespace brokerscope {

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
    bool hasImports = false;                       // of a container or an environment, which cannot override it
};

struct ConfigVariants {
    std::vector<ConfigVariant> variants;  // those that connect differently; at least one
    std::vector<std::string> warnings;    // each continues a sentence that starts with the file's name
    std::string question = {};  // the same; why the user must select one. Empty: there is only one, and it applies
};

// `selection` is a variant's name, or active profiles separated by commas. If it is empty, a profile that the file
// activates is selected, and without one the result has every variant. With a `savedAddress`, only the variant that has
// this address is selected unasked. Errors: BadConfig, for an unknown selection and for too many variants.
Result<ConfigVariants> configVariants(const FlatConfig& flat, const std::string& name, const std::string& selection,
                                      const std::string& savedAddress);

// Whether two lists of bootstrap servers have an address in common. They may refer to the environment.
bool sharesAddress(const std::string& first, const std::string& second);

}  // namespace brokerscope
