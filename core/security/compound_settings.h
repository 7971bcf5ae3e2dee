#pragma once

#include "core/base/error.h"

#include <string>
#include <string_view>
#include <vector>

// Settings whose value is a list of options: sasl.jaas.config and librdkafka's sasl.oauthbearer.config.
namespace brokerscope {

inline constexpr std::string_view kJaasKey = "sasl.jaas.config";
inline constexpr std::string_view kUnsecuredConfigKey = "sasl.oauthbearer.config";

struct CompoundSetting {
    struct Option {
        std::string key;  // canonical, or one that is not supported
        std::string value;
        std::string name;  // as written
    };

    std::vector<Option> options;  // without those that have no effect
    bool hasCustomLoginModule = false;
};

// `key` is one of the two above. Errors: BadConfig, which begins with `origin` and has none of the text.
Result<CompoundSetting> splitCompoundSetting(std::string_view key, std::string_view text, const std::string& origin);

}  // namespace brokerscope
