#pragma once

#include "app/cli/support/command_context.h"

namespace brokerscope {

// `diagnose`: connects step by step and explains the first failure.
void addDiagnoseCommand(CLI::App& app, CommandContext& context, CommandAction& action);

}  // namespace brokerscope
