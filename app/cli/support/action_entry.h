#pragma once

#include <string_view>

namespace CLI {  // NOLINT(readability-identifier-naming): the name in CLI11
class Option;
}

namespace brokerscope {

// One value of a command's first argument, such as `reset` of `groups`.
struct ActionEntry {
    std::string_view name;
    std::string_view arguments;  // for the usage line
    std::string_view description;
    std::string_view options;  // of those of the command, the ones that it takes; separated by spaces
    std::string_view details;  // with examples

    bool takes(const CLI::Option& option) const;
};

}  // namespace brokerscope
