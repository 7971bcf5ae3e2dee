#include "app/cli/help_command.h"

#include "app/cli/help_text.h"
#include "app/cli/other_tools.h"
#include "app/cli/support/option_words.h"
#include "core/base/limit_names.h"
#include "core/base/strings/nearest_name.h"
#include "core/security/config_text.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <nlohmann/json.hpp>
#include <ostream>

namespace brokerscope {
namespace {

nlohmann::ordered_json optionHelpJson(const CLI::Option& option) {
    std::vector<std::string> names = namesOf(option);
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
    for (const CLI::Option* option : ownOptions(command)) {
        options.push_back(optionHelpJson(*option));
    }
    nlohmann::ordered_json help{{"name", command.get_name()},
                                {"description", command.get_description()},
                                {"options", options},
                                {"footer", command.get_footer()}};
    for (const ActionEntry& action :
         command.get_parent() != nullptr ? commandEntry(command).actions : std::span<const ActionEntry>()) {
        help["actions"].push_back({{"name", action.name},
                                   {"arguments", action.arguments},
                                   {"description", action.description},
                                   {"options", splitList(action.options, " ")},
                                   {"footer", action.details}});
    }
    return help;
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

int runHelp(const CommandContext& context, const CLI::App& app, const std::string& name, const std::string& action) {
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
        context.streams.out << programHelp(app);
        return kDone;
    }
    for (const CLI::App* command : app.get_subcommands([&](const CLI::App* each) { return each->check_name(name); })) {
        context.streams.out << (isJson ? commandHelpJson(*command).dump() + '\n' : commandHelp(*command, action));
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
    const std::string suggestion = suggestionFor(name, nearestName(name, names));
    return context.fail(kUsageError,
                        "unknown command \"" + name + '"' + (suggestion.empty() ? " (see bscope help)" : suggestion));
}

void addHelpCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto words = std::make_shared<std::pair<std::string, std::string>>();
    CLI::App* command = app.add_subcommand("help", "Show help, or a command's options and examples");
    command->footer(
        "Formats: text; json.\n\nExamples:\n  bscope help\n  bscope help decode\n  bscope help groups reset\n"
        "  bscope help --format json");
    command->add_option("COMMAND", words->first, "Command to show help for");
    command->add_option("ACTION", words->second, "One action of groups");
    command->callback([&app, &context, &action, words] {
        action = [&app, &context, words] { return runHelp(context, app, words->first, words->second); };
    });
}

}  // namespace brokerscope
