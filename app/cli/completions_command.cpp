#include "app/cli/completions_command.h"

#include "app/cli/completion_script.h"

#include <CLI/CLI.hpp>
#include <ostream>

namespace brokerscope {
namespace {

int runCompletions(const CommandContext& context, const CLI::App& app, const std::string& shell) {
    if (const auto format = context.format(kCompletionsFormats); !format) {
        return context.fail(format.error());
    }
    CompletionNames names{context.registry().messageNames(), {}, context.registry().releases()};
    for (const ApiInfo& api : context.registry().apis()) {
        names.messages.push_back(api.name);
        names.requests.push_back(api.name);
    }
    context.streams.out << (shell == "bash" ? bashCompletions(app, names) : zshCompletions(app, names));
    return kDone;
}

}  // namespace

void addCompletionsCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto shell = std::make_shared<std::string>();
    CLI::App* command = app.add_subcommand("completions", "Print a shell completion script");
    command->footer(
        "Examples:\n  source <(bscope completions bash)\n  bscope completions zsh > ~/.zsh/completions/_bscope");
    command->add_option("SHELL", *shell, "bash or zsh")->required()->check(CLI::IsMember({"bash", "zsh"}));
    command->callback([&app, &context, &action, shell] {
        action = [&app, &context, shell] { return runCompletions(context, app, *shell); };
    });
}

}  // namespace brokerscope
