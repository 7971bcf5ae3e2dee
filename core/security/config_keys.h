#pragma once

#include <cstdint>
#include <string_view>

namespace brokerscope {

enum class ConfigKeyKind : std::uint8_t { Text, Path, Secret, Command };

// A setting that Brokerscope honours, and its spellings.
struct ConfigKey {
    std::string_view name;  // canonical
    ConfigKeyKind kind = ConfigKeyKind::Text;
    std::string_view aliases = {};      // other property names, separated by blanks
    std::string_view jaasOptions = {};  // the same within sasl.jaas.config
};

// By canonical name or alias, and by JAAS option. Null: there is none.
const ConfigKey* findConfigKey(std::string_view name);
const ConfigKey* findJaasOption(std::string_view option);

// Whether a key changes how a client secures its connection. One that does and is not in the table cannot be honoured.
bool affectsSecurity(std::string_view key);
bool jaasOptionAffectsSecurity(std::string_view option);

// config.providers, a provider's class, and the parameters of the built-in providers.
bool isProviderKey(std::string_view key);

// Keys that give the dialect of a file away.
bool isJavaOnlyKey(std::string_view key);
bool isLibrdkafkaOnlyKey(std::string_view key);
bool isBrokerscopeOnlyKey(std::string_view key);

}  // namespace brokerscope
