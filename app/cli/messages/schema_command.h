#pragma once

#include "app/cli/support/command_context.h"

namespace brokerscope {

inline const std::initializer_list<std::string_view> kSchemaFormats{"text", "json", "bnf"};

// `schema`: the layout of one message version, what changed between two, or all layouts of a release.
void addSchemaCommand(CLI::App& app, CommandContext& context, CommandAction& action);

}  // namespace brokerscope
