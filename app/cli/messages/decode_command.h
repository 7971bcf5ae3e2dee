#pragma once

#include "app/cli/support/command_context.h"

namespace brokerscope {

// `decode`: bytes to a tree.
void addDecodeCommand(CLI::App& app, CommandContext& context, CommandAction& action);

}  // namespace brokerscope
