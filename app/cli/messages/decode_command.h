#pragma once

#include "app/cli/support/command_context.h"

namespace brokerscope {

inline const std::initializer_list<std::string_view> kDecodeFormats{"text", "annotated", "json", "kafka-json"};

// `decode`: bytes to a tree.
void addDecodeCommand(CLI::App& app, CommandContext& context, CommandAction& action);

}  // namespace brokerscope
