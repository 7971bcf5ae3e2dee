#pragma once

#include "app/cli/support/command_context.h"

namespace brokerscope {

inline const std::initializer_list<std::string_view> kSendFormats{"text", "json", "table", "csv"};

// `send`: sends a request at one version or several and prints what came back.
void addSendCommand(CLI::App& app, CommandContext& context, CommandAction& action);

}  // namespace brokerscope
