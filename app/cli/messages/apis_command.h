#pragma once

#include "app/cli/support/command_context.h"

namespace brokerscope {

// `apis`: every API with its versions; with --bootstrap those of each broker too.
void addApisCommand(CLI::App& app, CommandContext& context, CommandAction& action);

}  // namespace brokerscope
