#pragma once

#include "app/cli/support/command_context.h"

namespace brokerscope {

// `capture`: a packet capture to exchanges.
void addCaptureCommand(CLI::App& app, CommandContext& context, CommandAction& action);

}  // namespace brokerscope
