#include "app/cli/help_command.h"

#include "core/base/limit_names.h"
#include "core/base/nearest_name.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <nlohmann/json.hpp>
#include <ostream>

namespace brokerscope {
namespace {

nlohmann::ordered_json optionHelpJson(const CLI::Option& option) {
    std::vector<std::string> names;
    for (const std::string& name : option.get_snames()) {
        names.push_back("-" + name);
    }
    for (const std::string& name : option.get_lnames()) {
        names.push_back("--" + name);
    }
    if (names.empty()) {
        names.push_back(option.get_name());
    }
    const bool takesValue = option.get_items_expected_max() > 0;
    return {{"names", names},
            {"valueName", takesValue ? option.get_type_name() : ""},
            {"default", takesValue ? option.get_default_str() : ""},
            {"group", option.get_group()},
            {"description", option.get_description()},
            {"required", option.get_required()},
            {"repeatable", option.get_expected_max() > 1}};
}

nlohmann::ordered_json commandHelpJson(const CLI::App& command) {
    auto options = nlohmann::ordered_json::array();
    // Newer versions of CLI11 also list the program's options under each command.
    const CLI::App* program = command.get_parent();
    const auto inherited = program != nullptr ? program->get_options() : std::vector<const CLI::Option*>();
    for (const CLI::Option* option : command.get_options()) {
        // An option without a group is hidden.
        if (!option->get_group().empty() && std::ranges::count(inherited, option) == 0) {
            options.push_back(optionHelpJson(*option));
        }
    }
    return {{"name", command.get_name()},
            {"description", command.get_description()},
            {"options", options},
            {"footer", command.get_footer()}};
}

nlohmann::ordered_json programHelpJson(const CLI::App& app) {
    nlohmann::ordered_json program = commandHelpJson(app);
    for (const CLI::App* command : app.get_subcommands({})) {
        program["commands"].push_back(commandHelpJson(*command));
    }
    for (const LimitName& limit : limitNames()) {
        program["limits"].push_back(std::string(limit.name));
    }
    return program;
}

int runHelp(const CommandContext& context, const CLI::App& app, const std::string& name) {
    const auto format = context.format({"text", "json"});
    if (!format) {
        return context.fail(format.error());
    }
    const bool isJson = *format == "json";
    if (name.empty() && isJson) {
        context.streams.out << programHelpJson(app).dump() << '\n';
        return kDone;
    }
    if (name.empty()) {
        // help() of the program would delegate to the command that was parsed, which is this one.
        context.streams.out << app.get_formatter()->make_help(&app, "bscope", CLI::AppFormatMode::Normal);
        return kDone;
    }
    for (const CLI::App* command :
         app.get_subcommands([&](const CLI::App* each) { return each->get_name() == name; })) {
        context.streams.out << (isJson ? commandHelpJson(*command).dump() + '\n' : command->help("bscope"));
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
    command->footer(
        "Formats: text; json.\n\nExamples:\n  bscope help\n  bscope help decode\n  bscope help --format json");
    command->add_option("COMMAND", *name, "Command to show help for");
    command->callback(
        [&app, &context, &action, name] { action = [&app, &context, name] { return runHelp(context, app, *name); }; });
}

}  // namespace brokerscope
