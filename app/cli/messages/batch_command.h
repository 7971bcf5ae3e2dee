#pragma once

#include "app/cli/support/command_context.h"

namespace brokerscope {

inline const std::initializer_list<std::string_view> kBatchFormats{"json"};

// `batch`: one JSON request a line in, one JSON answer a line out, in the same order. Masks nothing.
void addBatchCommand(CLI::App& app, CommandContext& context, CommandAction& action);

}  // namespace brokerscope
