#pragma once

#include "app/cli/command_table.h"

// The help as text of at most 100 columns.
namespace brokerscope {

std::string programHelp(const CLI::App& app);
// `action` selects one of the command's actions; any other word gives the whole command.
std::string commandHelp(const CLI::App& command, std::string_view action = {});

}  // namespace brokerscope
