#include "app/cli/support/action_entry.h"

#include "core/security/config_text.h"

#include <CLI/CLI.hpp>
#include <algorithm>

namespace brokerscope {

bool ActionEntry::takes(const CLI::Option& option) const {
    return std::ranges::any_of(splitList(options, " "),
                               [&option](const std::string& own) { return option.check_name(own); });
}

}  // namespace brokerscope
