#pragma once

#include "app/cli/support/action_entry.h"
#include "app/cli/support/command_context.h"

#include <span>

namespace brokerscope {

// A command adds itself to the parser; when the parser meets it, it puts what is to be done into `action`. The parser,
// the context and the action outlive everything that the command keeps.
struct CommandEntry {
    std::string_view name;
    void (*add)(CLI::App& app, CommandContext& context, CommandAction& action);
    std::initializer_list<std::string_view> formats = kUsualFormats;
    std::span<const ActionEntry> actions = {};
};

// Every command, in the order of `help --format json`.
std::span<const CommandEntry> commandTable();
const CommandEntry& commandEntry(const CLI::App& command);
// Each task, with the names of its commands in the order of the help.
std::span<const std::pair<std::string_view, std::string_view>> commandTasks();

// Names and describes the whole command line on `app`. The parser, the help, the completions and their tests use it.
void setUpCommandLine(CLI::App& app, CommandContext& context, CommandAction& action);

}  // namespace brokerscope
