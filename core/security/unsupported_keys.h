#pragma once

#include <optional>
#include <string_view>

namespace brokerscope {

// For a security key that is not in the table of config_keys.h: why it is refused and what to do, as sentences.
// Nothing if the value is empty or asks for what Brokerscope does anyway. A JAAS option is "sasl.jaas.OPTION".
std::optional<std::string_view> refusalReason(std::string_view key, std::string_view value);

}  // namespace brokerscope
