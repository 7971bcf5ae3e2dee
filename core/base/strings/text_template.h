#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace brokerscope {

using TemplateLookup = std::function<std::optional<std::string>(std::string_view name)>;

// The text with each {name} replaced by its value. Nothing: a name has no value. A brace that is not closed stays.
std::optional<std::string> fillTemplate(std::string_view text, const TemplateLookup& lookUp);

}  // namespace brokerscope
