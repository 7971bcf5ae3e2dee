#pragma once

#include "app/cli/support/command_context.h"

namespace brokerscope {

// `help`: explains the program or one command.
void addHelpCommand(CLI::App& app, CommandContext& context, CommandAction& action);

}  // namespace brokerscope
