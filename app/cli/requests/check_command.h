#pragma once

#include "app/cli/support/command_context.h"

namespace brokerscope {

// `check`: tries every advertised version of every API and compares with what is expected.
void addCheckCommand(CLI::App& app, CommandContext& context, CommandAction& action);

}  // namespace brokerscope
