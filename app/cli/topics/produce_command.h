#pragma once

#include "app/cli/support/command_context.h"

namespace brokerscope {

// `produce`: lines of standard input to a topic.
void addProduceCommand(CLI::App& app, CommandContext& context, CommandAction& action);

}  // namespace brokerscope
