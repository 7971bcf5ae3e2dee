#include "app/cli/support/option_words.h"

#include "core/security/config_text.h"

#include <CLI/CLI.hpp>
#include <fmt/ranges.h>

// CLI11 tells what a validator accepts only in the type name: "WHEN:{auto,never}" or "N:INT in [1 - 9]".
namespace brokerscope {
namespace {

std::string typeNamePart(const CLI::Option& option, std::string_view before, char after) {
    const std::string type = option.get_type_name();
    const std::size_t at = type.find(before);
    return at == std::string::npos ? "" : type.substr(at + before.size(), type.find(after, at) - at - before.size());
}

}  // namespace

void suggestWords(CLI::Option* option, const std::vector<std::string>& words) {
    option->check(
        CLI::Validator([](std::string&) { return std::string(); }, fmt::format("{{{}}}", fmt::join(words, ","))));
}

std::vector<std::string> wordsOf(const CLI::Option& option) {
    return splitList(typeNamePart(option, ":{", '}'), ",");
}

std::string valueNameOf(const CLI::Option& option) {
    const std::string type = option.get_items_expected_max() > 0 ? option.get_type_name() : "";
    return type.substr(0, std::min({type.find(":{"), type.find(":INT in"), type.find(":UINT in")}));
}

std::string rangeOf(const CLI::Option& option) {
    return fmt::format("{}", fmt::join(splitList(typeNamePart(option, " in [", ']'), " -"), " to "));
}

std::vector<std::string> namesOf(const CLI::Option& option) {
    std::vector<std::string> names;
    for (const std::string& name : option.get_snames()) {
        names.push_back("-" + name);
    }
    for (const std::string& name : option.get_lnames()) {
        names.push_back("--" + name);
    }
    return names;
}

std::vector<const CLI::Option*> ownOptions(const CLI::App& command) {
    // Newer versions of CLI11 also list the program's options under each command.
    const CLI::App* program = command.get_parent();
    const auto inherited = program != nullptr ? program->get_options() : std::vector<const CLI::Option*>();
    return command.get_options([&inherited](const CLI::Option* option) {
        return !option->get_group().empty() && std::ranges::count(inherited, option) == 0;
    });
}

}  // namespace brokerscope
