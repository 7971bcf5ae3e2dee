#pragma once

#include "app/cli/support/command_context.h"

namespace brokerscope {

// `help`: explains the program or one command.
void addHelpCommand(CLI::App& app, CommandContext& context, CommandAction& action);

// Reports that no command has this name, with the nearest one. Returns the exit status.
int failUnknownCommand(const CLI::App& app, const CommandContext& context, const std::string& name);

}  // namespace brokerscope
