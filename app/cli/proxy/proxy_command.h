#pragma once

#include "app/cli/support/command_context.h"

namespace brokerscope {

void addProxyCommand(CLI::App& app, CommandContext& context, CommandAction& action);

}  // namespace brokerscope
