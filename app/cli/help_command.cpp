#include "app/cli/help_command.h"

#include "core/base/nearest_name.h"

#include <CLI/CLI.hpp>
#include <ostream>

namespace brokerscope {
namespace {

int runHelp(const CommandContext& context, const CLI::App& app, const std::string& name) {
    if (const auto format = context.format({"text"}); !format) {
        return context.fail(format.error());
    }
    if (name.empty()) {
        // help() of the program would delegate to the command that was parsed, which is this one.
        context.streams.out << app.get_formatter()->make_help(&app, "bscope", CLI::AppFormatMode::Normal);
        return kDone;
    }
    for (const CLI::App* command :
         app.get_subcommands([&](const CLI::App* each) { return each->get_name() == name; })) {
        context.streams.out << command->help("bscope");
        return kDone;
    }
    return failUnknownCommand(app, context, name);
}

}  // namespace

int failUnknownCommand(const CLI::App& app, const CommandContext& context, const std::string& name) {
    std::vector<std::string> names;
    for (const CLI::App* command : app.get_subcommands({})) {
        names.push_back(command->get_name());
    }
    const std::string nearest = nearestName(name, names);
    return context.fail(kUsageError,
                        "unknown command \"" + name + '"' +
                            (nearest.empty() ? " (see bscope help)" : "; did you mean \"" + nearest + "\"?"));
}

void addHelpCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto name = std::make_shared<std::string>();
    CLI::App* command = app.add_subcommand("help", "Show help, or a command's options and examples");
    command->footer("Examples:\n  bscope help\n  bscope help decode");
    command->add_option("COMMAND", *name, "Command to show help for");
    command->callback(
        [&app, &context, &action, name] { action = [&app, &context, name] { return runHelp(context, app, *name); }; });
}

}  // namespace brokerscope
