#pragma once

#include "app/cli/support/command_context.h"
#include "core/investigation/findings/finding.h"

namespace brokerscope {

// As one JSON object on a line, or as a few lines of text.
void printFinding(const CommandContext& context, const Finding& finding, bool isJson);

}  // namespace brokerscope
