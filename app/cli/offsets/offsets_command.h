#pragma once

#include "app/cli/support/command_context.h"

namespace brokerscope {

// `offsets`: records of __consumer_offsets and the other internal topics.
void addOffsetsCommand(CLI::App& app, CommandContext& context, CommandAction& action);

}  // namespace brokerscope
