#pragma once

#include "app/cli/support/command_context.h"

namespace brokerscope {

// `capture --delivery`. Returns the exit status.
int printDelivery(const CommandContext& context, const std::vector<std::string>& files, bool isJson);

}  // namespace brokerscope
