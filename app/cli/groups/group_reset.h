#pragma once

#include "app/cli/support/command_context.h"

namespace brokerscope {

// The options of `groups reset`, as typed.
struct ResetArguments {
    std::vector<std::string> topics;
    std::string to;
    std::string asOf;
};

// Prints the plan, and applies it with consent. Returns the exit status.
int resetGroup(const CommandContext& context, const std::string& group, const ResetArguments& arguments, bool isJson);

}  // namespace brokerscope
