#pragma once

#include "app/cli/support/command_context.h"

namespace brokerscope {

// `encode`: JSON to bytes.
void addEncodeCommand(CLI::App& app, CommandContext& context, CommandAction& action);

}  // namespace brokerscope
