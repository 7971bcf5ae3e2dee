#pragma once

#include "app/cli/support/command_context.h"

namespace brokerscope {

inline const std::initializer_list<std::string_view> kEncodeFormats{"hex", "annotated", "raw", "json"};

// `encode`: JSON to bytes.
void addEncodeCommand(CLI::App& app, CommandContext& context, CommandAction& action);

}  // namespace brokerscope
