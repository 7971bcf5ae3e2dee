#pragma once

#include "app/cli/support/command_context.h"

#include <string>
#include <vector>

namespace brokerscope {

// `groups list`; returns the exit status.
int listGroups(const CommandContext& context, bool withLag, bool isJson);

// `groups describe` of the named groups, or of all if there are none.
int describeGroups(const CommandContext& context, const std::vector<std::string>& names, bool isJson);

}  // namespace brokerscope
