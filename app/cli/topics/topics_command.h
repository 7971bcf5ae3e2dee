#pragma once

#include "app/cli/support/command_context.h"

namespace brokerscope {

// `topics`: the topics of a cluster, with their partitions and offsets.
void addTopicsCommand(CLI::App& app, CommandContext& context, CommandAction& action);

}  // namespace brokerscope
