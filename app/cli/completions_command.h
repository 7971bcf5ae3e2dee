#pragma once

#include "app/cli/support/command_context.h"

namespace brokerscope {

inline const std::initializer_list<std::string_view> kCompletionsFormats{"text"};

// `completions`: a script that completes command lines in bash or zsh.
void addCompletionsCommand(CLI::App& app, CommandContext& context, CommandAction& action);

}  // namespace brokerscope
