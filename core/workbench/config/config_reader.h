#pragma once

#include "core/security/client_config.h"

#include <optional>

// The one reader of the files in which people keep a Kafka login (docs/reference/configuration.md): Kafka's and
// librdkafka's properties, Spring's and Quarkus's properties and YAML, JSON, variables, Docker Compose files and JAAS
// files. It waits for the disk; any thread.
namespace brokerscope {

// Selects one of a file's profiles, as an answer and among a Profile's properties.
inline constexpr const char* kConfigProfileKey = "config.profile";

// Among a Profile's properties: the address that its file had at the import. With another one, the file may hold the
// login of another cluster.
inline constexpr const char* kConfigAddressKey = "config.address";
// As an answer: the address of a saved Profile. It selects one of the file's profiles, unless kConfigProfileKey does.
inline constexpr const char* kSavedAddressKey = "saved.address";

// What the user has set apart from the file, by canonical key. A secret's value may be empty.
using ConfigAnswers = std::map<std::string, std::string, std::less<>>;

// What a file leaves open. It is answered by setting `key`.
struct ConfigQuestion {
    std::string key;
    std::string problem;                    // without a final period, and without secrets
    std::vector<std::string> choices = {};  // empty: any text
    std::string nextStep = {};              // for error(); empty: to set the key

    Error error() const;  // BadConfig, for where nobody can be asked
};

struct ConfigReading {
    ClientConfig config;                          // without the answers; empty while the profile is open
    std::optional<ConfigQuestion> question = {};  // the first one; do not connect while there is any
    std::string profile = {};  // selects the same settings again; empty for a file of Kafka's own clients
};

// `name` and `folder` are those of ClientConfig::parse(). Errors: BadConfig, also for a form that is not read.
Result<ConfigReading> readConfigText(std::string_view bytes, const std::string& name, const std::string& folder,
                                     const ConfigAnswers& answers);
Result<ConfigReading> readConfigFile(const std::string& path, const ConfigAnswers& answers);
// A question is an error here.
Result<ClientConfig> loadAnsweredConfig(const std::string& path, const ConfigAnswers& answers);

// Whether a text is a configuration, which may hold secrets, and not a log or a notation of bytes. It may be invalid.
bool isConfigText(std::string_view bytes);

}  // namespace brokerscope
