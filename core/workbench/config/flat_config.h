#pragma once

#include "core/workbench/config/yaml_entries.h"

#include <map>
#include <optional>

namespace brokerscope {

inline constexpr std::size_t kMaxFlatConfigBytes = 1U << 18U;
inline constexpr std::size_t kMaxConfigKeyBytes = 256;  // a longer one is no connection setting

inline constexpr const char* kComposeImportKey = "env.file";  // in a service's section, for env_file and extends

enum class ConfigSyntax : std::uint8_t { Properties, Variables, Yaml, Json, Jaas };

// By the keys that only one of them has. Quarkus also reads some of Spring's.
enum class ConfigFramework : std::uint8_t { Unknown, Spring, Quarkus };

// Entries that apply together: a Spring document, the keys of a Quarkus profile, or a Compose service's environment.
struct ConfigSection {
    std::string condition;  // such as "prod", "dev,test" or "prod & !cloud"; empty: always
    ConfigDocument entries;
    // Of a profile's file or Quarkus's prefix. One of them must be active too, and the one activated last wins.
    std::string profiles = {};
    std::string file = {};     // empty: the one that was named
    std::string problem = {};  // why its entries are not known
    bool isOffered = true;     // as a choice, where no profile is selected
    int layer = 0;             // a higher one overrides it, whatever their profiles
    bool isImported = false;
};

// A file of any syntax as keys and values, both as written. A later section overrides an earlier one.
struct FlatConfig {
    ConfigSyntax syntax = ConfigSyntax::Properties;
    bool hasShellPlaceholders = false;  // ${NAME:-default} instead of ${NAME:default}
    std::vector<ConfigSection> sections = {};
    ConfigFramework framework = ConfigFramework::Unknown;
    std::string ownProfile = {};  // of a file such as application-prod.yml; it is always active
    // By dottedKey(). Only these fill the placeholders of a Compose file. Nothing: the entries themselves do.
    std::optional<std::map<std::string, std::string>> variables = {};
    std::string variablesFile = {};  // empty: none was read
};

// As UTF-8 with "\n" as the line end, and without the fence of a Markdown code block. The functions below take this.
// Errors: as decodeConfigText().
Result<std::string> plainConfigText(std::string_view bytes, const std::string& name);

// By content; the file's name only settles what is valid both as YAML and as properties.
ConfigSyntax configSyntaxOf(std::string_view text, const std::string& name);

// Errors: BadConfig, for invalid syntax, a text above the max, and the forms that hold no client's settings, such as a
// Kubernetes Secret. Those are named, with what to do. With a `folder`, it also reads what Compose would read there.
Result<FlatConfig> flattenConfig(std::string_view text, const std::string& name, const std::string& folder = {});

// For a file whose extension gives its syntax, as it does for a framework. Errors: BadConfig, for invalid syntax.
Result<FlatConfig> flattenConfigAs(ConfigSyntax syntax, std::string_view text, const std::string& name);

// The condition that holds where both do.
std::string bothConditions(const std::string& first, const std::string& second);

// Whether the text is a JAAS file, an API key file or a Kubernetes Secret: a login whose secrets have no key to be
// recognized by.
bool isLoginFile(std::string_view text);

}  // namespace brokerscope
