#pragma once

#include "app/cli/support/command_context.h"
#include "core/investigation/text_logs/text_logs.h"

namespace brokerscope {

// One line for each log on standard error.
void printLogReports(const CommandContext& context, const std::vector<TextLogReport>& reports);

}  // namespace brokerscope
