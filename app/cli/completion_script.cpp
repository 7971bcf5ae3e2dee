#include "app/cli/completion_script.h"

#include "app/cli/command_table.h"
#include "app/cli/support/option_words.h"
#include "core/base/limit_names.h"

#include <CLI/CLI.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <span>
#include <string_view>

namespace brokerscope {
namespace {

// What the first argument of a command is.
std::string namesFor(const CLI::App& command) {
    for (const CLI::Option* option : command.get_options()) {
        const bool isName =
            option->get_positional() && (option->get_name().starts_with("NAME") || option->get_name() == "API");
        if (isName) {
            const bool sends = command.get_name() == "send" || command.get_name() == "check";
            return sends ? " $requests" : " $messages";
        }
    }
    return {};
}

// Those of one action, or of all with null.
std::string longOptions(const CLI::App& app, const ActionEntry* action = nullptr) {
    std::vector<std::string> names;
    for (const CLI::Option* option : ownOptions(app)) {
        for (const std::string& name : option->get_lnames()) {
            if (action == nullptr || action->takes(*option)) {
                names.push_back("--" + name);
            }
        }
    }
    return fmt::format("{}", fmt::join(names, " "));
}

std::vector<std::string> limitWords() {
    std::vector<std::string> words;
    for (const LimitName& limit : limitNames()) {
        words.push_back(fmt::format("{}=", limit.name));
    }
    return words;
}

std::vector<std::string> commandNames(const CLI::App& app) {
    std::vector<std::string> names;
    for (const CLI::App* command : app.get_subcommands({})) {
        names.push_back(command->get_name());
        std::ranges::copy(command->get_aliases(), std::back_inserter(names));
    }
    return names;
}

// ":decode) chosen='--frame --file …' ;;" for each command.
std::string cases(const CLI::App& app, const std::string& indent) {
    std::string text;
    for (const CLI::App* command : app.get_subcommands({})) {
        std::string words = "$options " + longOptions(*command) + namesFor(*command);
        for (const CLI::Option* option : ownOptions(*command)) {
            for (const std::string& word : option->get_positional() ? wordsOf(*option) : std::vector<std::string>()) {
                words += ' ' + word;
            }
        }
        const std::string& name = command->get_name();
        std::vector<std::string> names = command->get_aliases();
        names.push_back(name);
        for (const std::string& word : names) {
            text += fmt::format("{}:{}) command={}; chosen=\"{}\" ;;\n", indent, word, name,
                                name == "help" ? "$commands" : words);
        }
        for (const ActionEntry& action : commandEntry(*command).actions) {
            text += fmt::format("{}{}:{}) chosen=\"$options {}\" ;;\n", indent, name, action.name,
                                longOptions(*command, &action));
        }
    }
    return text;
}

// "  local commands='…'": what the other parts speak of.
std::string variables(const CLI::App& app, const CompletionNames& names) {
    std::string text;
    for (const auto& [variable, words] :
         {std::pair{"commands", commandNames(app)}, std::pair{"options", std::vector{longOptions(app)}},
          std::pair{"messages", names.messages}, std::pair{"requests", names.requests},
          std::pair{"releases", names.releases}, std::pair{"limits", limitWords()}}) {
        text += fmt::format("  local {}='{}'\n", variable, fmt::join(words, " "));
    }
    return text;
}

// What is offered as the value of an option; `files` is the shell's command that offers those.
std::string valueAction(const CLI::Option& option, std::string_view files) {
    const std::string value = valueNameOf(option);
    if (value == "FILE" || value == "FOLDER" || option.check_name("--schemas")) {
        return fmt::format("{}; return", files);
    }
    if (option.check_name("--release") || option.check_name("--limit")) {
        return fmt::format("chosen=\"{}s\"", '$' + option.get_lnames().front());
    }
    return fmt::format("chosen=\"{}\"", fmt::join(wordsOf(option), " "));
}

// "fetch:--isolation) chosen='…' ;;" for each option that takes a value.
std::string valueCases(const CLI::App& app, const std::string& indent, std::string_view files) {
    std::string text;
    const auto addOptions = [&](const CLI::App& owner, const std::string& command) {
        for (const CLI::Option* option : ownOptions(owner)) {
            for (const std::string& name :
                 valueNameOf(*option).empty() ? std::vector<std::string>() : namesOf(*option)) {
                text += fmt::format("{}{}:{}) {} ;;\n", indent, command, name, valueAction(*option, files));
            }
        }
    };
    for (const CLI::App* command : app.get_subcommands({})) {
        text += fmt::format("{}{}:--format) chosen=\"{}\" ;;\n", indent, command->get_name(),
                            fmt::join(std::span(commandEntry(*command).formats), " "));
        addOptions(*command, command->get_name());
    }
    text += fmt::format("{}*:--format) chosen=\"{}\" ;;\n", indent, fmt::join(std::span(kUsualFormats), " "));
    addOptions(app, "*");
    return text;
}

}  // namespace

std::string bashCompletions(const CLI::App& app, const CompletionNames& names) {
    return "# bash completion for bscope: source <(bscope completions bash)\n"
           "_bscope() {\n" +
           variables(app, names) +
           "  local chosen=\"$options $commands\" command= word\n"
           "  for word in \"${COMP_WORDS[@]:1:COMP_CWORD-1}\"; do\n"
           "    case $command:$word in\n" +
           cases(app, "      ") +
           "    esac\n"
           "  done\n"
           "  local current=${COMP_WORDS[COMP_CWORD]} previous=${COMP_WORDS[COMP_CWORD-1]}\n"
           "  if [[ $previous == = ]]; then previous=${COMP_WORDS[COMP_CWORD-2]}; fi\n"
           "  if [[ $current == = ]]; then current=; fi\n"
           "  case $command:$previous in\n" +
           valueCases(app, "    ", R"(COMPREPLY=($(compgen -f -- "$current")))") +
           "  esac\n"
           "  # Options are offered after a dash.\n"
           "  local hidden='-*'\n"
           "  if [[ $current == -* ]]; then hidden=; fi\n"
           "  COMPREPLY=($(compgen -W \"$chosen\" -X \"$hidden\" -- \"$current\"))\n"
           "}\n"
           "complete -o default -F _bscope bscope\n";
}

std::string zshCompletions(const CLI::App& app, const CompletionNames& names) {
    return "#compdef bscope\n"
           "# zsh completion for bscope: bscope completions zsh > a folder of $fpath/_bscope\n"
           "_bscope() {\n" +
           variables(app, names) +
           "  local chosen=\"$options $commands\" command= word\n"
           "  local -a given=(\"${(@)words[2,CURRENT-1]}\")\n"
           "  for word in $given; do\n"
           "    case $command:$word in\n" +
           cases(app, "      ") +
           "    esac\n"
           "  done\n"
           "  case $command:${given[-1]} in\n" +
           valueCases(app, "    ", "_files") +
           "  esac\n"
           "  compadd -- ${=chosen} || _files\n"
           "}\n"
           "compdef _bscope bscope\n";
}

}  // namespace brokerscope
