#include "app/cli/cli.h"

#include "app/cli/command_table.h"
#include "app/cli/help_command.h"
#include "app/cli/help_text.h"
#include "app/cli/live/cluster_options.h"
#include "app/cli/live/qt_application.h"
#include "app/cli/other_tools.h"
#include "app/cli/support/command_context.h"
#include "app/cli/support/option_words.h"
#include "app/cli/support/payload_session.h"
#include "core/base/strings/nearest_name.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <iterator>
#include <ostream>
#include <utility>

namespace brokerscope {
namespace {

constexpr const char* kConnection = "Connection options";
constexpr const char* kVersion = "--version";

void addGlobalOptions(CLI::App& app, GlobalOptions& options) {
    const char* group = "Global options";
    app.add_option("--format", options.format, "Output format: text or json; some commands support more")
        ->group(group)
        ->type_name("FORMAT");
    app.add_flag_callback(
           "--json", [&options] { options.format = "json"; }, "The same as --format json")
        ->group(group);
    app.add_option("--schemas", options.schemas, "Folder, jar or source checkout with message definitions (repeatable)")
        ->group(group)
        ->type_name("PATH")
        ->allow_extra_args(false);
    app.add_option("--release", options.release, "Use only the definitions of this Kafka release")
        ->group(group)
        ->type_name("R");
    app.add_flag("--preview", options.preview, "Include unreleased API versions")->group(group);
    app.add_option("--color", options.color,
                   "Colour the output: auto (on a terminal, unless NO_COLOR is set), always or never")
        ->group(group)
        ->type_name("WHEN")
        ->check(CLI::IsMember({"auto", "always", "never"}));
    app.add_flag("--quiet", options.quiet, "Print only errors on stderr")->group(group);
    app.add_flag("--unmask", options.unmask, "Show secrets instead of ***")->group(group);
    app.add_option("--limit", options.limits, "Change a limit on untrusted input, such as frame=1000000 (repeatable)")
        ->group(group)
        ->type_name("NAME=VALUE")
        ->allow_extra_args(false);
}

void addConnectionOptions(CLI::App& app, ConnectionOptions& options) {
    app.add_option("-b,--bootstrap,--bootstrap-server", options.bootstrap,
                   "Bootstrap servers: HOST[:PORT][,HOST[:PORT]] (default: $BROKERSCOPE_BOOTSTRAP)")
        ->group(kConnection)
        ->type_name("HOST:PORT");
    app.add_option("-F,--config,--command-config", options.config,
                   "Client configuration: properties of Kafka, kcat, Spring or Quarkus, YAML, JSON, variables or JAAS")
        ->group(kConnection)
        ->type_name("FILE");
    app.add_option("--config-profile", options.configProfile, "Select one of several profiles in the configuration")
        ->group(kConnection)
        ->type_name("NAME");
    app.add_option("-X", options.properties, "Set a client property; overrides --config (repeatable)")
        ->group(kConnection)
        ->type_name("KEY=VALUE")
        ->allow_extra_args(false);
    app.add_option("--keylog", options.keyLog, "TLS key log: appended to when connecting, read to decrypt captures")
        ->group(kConnection)
        ->type_name("FILE");
    app.add_option_function<std::string>(
           "--profile", [&options](const std::string& name) { options.profile = name; },
           "Use a connection profile saved in Brokerscope; other options override it")
        ->group(kConnection)
        ->type_name("NAME");
    app.add_option("--timeout", options.timeout, "Timeout for each response: 500ms, 30s, 2m (default 30s)")
        ->group(kConnection)
        ->type_name("TIME");
    app.add_option_function<std::string>(
           "--client-id", [&options](const std::string& id) { options.clientId = id; },
           "Client ID in request headers (default bscope)")
        ->group(kConnection)
        ->type_name("ID");
    app.add_option("--resolve", options.resolve,
                   "Connect to the second address instead of the first; * matches or keeps a host or port (repeatable)")
        ->group(kConnection)
        ->type_name("HOST:PORT=HOST:PORT")
        ->allow_extra_args(false);
    app.add_option("--socks5", options.socks5,
                   "Reach brokers through a SOCKS5 proxy, such as ssh -D; it resolves their names")
        ->group(kConnection)
        ->type_name("[USER:PASSWORD@]HOST:PORT");
    app.add_flag(
           "--read-only", options.readOnly,
           "Refuse requests that change the cluster, including coordinator lookups that would create an internal topic")
        ->group(kConnection);
    app.add_flag("--no-records", options.noRecords, "Fetch no records to explain lag, so that their ages are unknown")
        ->group(kConnection);
    app.add_flag("-y,--yes,--execute", options.yes, "Send requests that change the cluster without confirmation")
        ->group(kConnection);
    app.add_option_function<std::string>(
           "--record", [&options](const std::string& file) { options.record = file; },
           "Record every exchange to this file (created or appended to); secrets are masked unless --unmask is given")
        ->group(kConnection)
        ->type_name("FILE");
    app.add_flag("--no-negotiation", options.noNegotiation, "Skip the initial ApiVersions request")->group(kConnection);
}

// The first argument that is no option or option value, for the sentence about an unknown one.
std::string unknownCommand(const CLI::App& app) {
    if (!app.get_subcommands().empty()) {
        return {};
    }
    const std::vector<std::string> unknown = app.remaining();
    return unknown.empty() || unknown.front().starts_with('-') ? std::string() : unknown.front();
}

std::vector<std::string> optionNames(const CLI::App& app) {
    std::vector<std::string> names;
    for (const CLI::Option* option : app.get_options()) {
        for (const std::string& name : option->get_lnames()) {
            names.push_back("--" + name);
        }
    }
    return names;
}

// By the letters alone: all of them begin with dashes.
std::string nearestOption(const std::string& name, const std::vector<std::string>& known) {
    const auto letters = [](const std::string& option) { return option.substr(option.find_first_not_of('-')); };
    if (name.find_first_not_of('-') == std::string::npos) {
        return {};
    }
    std::vector<std::string> words;
    std::transform(known.begin(), known.end(), std::back_inserter(words), letters);
    const std::string nearest = nearestName(letters(name), words);
    return nearest.empty() ? nearest : "--" + nearest;
}

// Its value may look like an option, as in --from -1.
bool takesValue(const CLI::App* app, const std::string& argument) {
    if (app == nullptr || !argument.starts_with('-')) {
        return false;
    }
    const CLI::Option* option = app->get_option_no_throw(argument);
    return option != nullptr && option->get_items_expected_min() > 0;
}

// The sentence about an option that nobody knows; empty: there is none.
std::string unknownOption(const CLI::App& app, const CLI::App* command, const std::vector<std::string>& arguments) {
    std::vector<std::string> known = optionNames(app);
    if (command != nullptr) {
        const std::vector<std::string> own = optionNames(*command);
        known.insert(known.end(), own.begin(), own.end());
    }
    bool isValue = false;
    for (const std::string& argument : arguments) {
        if (std::exchange(isValue, false)) {
            continue;
        }
        isValue = takesValue(&app, argument) || takesValue(command, argument);
        const std::string name = argument.substr(0, argument.find('='));
        const auto isShortOf = [&name](const CLI::App* owner) {
            return owner != nullptr && owner->get_option_no_throw(name.substr(0, 2)) != nullptr;
        };
        const bool looksSo =
            name.size() > 1 && name.front() == '-' && name != "--" && !isShortOf(&app) && !isShortOf(command);
        if (looksSo && std::find(known.begin(), known.end(), name) == known.end()) {
            return "unknown option \"" + name + '"' + suggestionFor(name, nearestOption(name, known));
        }
        if (name == "-f" &&
            std::ranges::any_of(arguments, [](const std::string& one) { return one.find('%') != std::string::npos; })) {
            return "-f is --follow; did you mean \"--print\"?";
        }
    }
    return {};
}

// "--color: sometimes not in {auto,always,never}" and "--repeat: Value 0 not in range 1 to 9" as our own options say
// it; empty: the text is neither.
std::string sentenceOfValue(const std::string& text) {
    constexpr std::string_view kRange = " not in range ";
    constexpr std::string_view kSet = " not in {";
    constexpr std::string_view kValue = "Value ";
    constexpr std::string_view kDash = " - ";
    const std::size_t colon = text.find(": ");
    const bool isRange = text.find(kRange) != std::string::npos;
    const std::size_t notIn = isRange ? text.find(kRange) : text.find(kSet);
    if (colon == std::string::npos || notIn == std::string::npos || notIn < colon) {
        return {};
    }
    const std::size_t begin = colon + 2 + (isRange ? kValue.size() : 0);
    const std::string value = text.substr(begin, notIn - begin);
    std::string allowed = text.substr(notIn + (isRange ? kRange.size() : kSet.size()));
    if (!isRange) {
        allowed.pop_back();
    } else if (const std::size_t dash = allowed.find(kDash); allowed.starts_with('[') && dash != std::string::npos) {
        // Newer versions of CLI11 write "[1 - 9]".
        allowed.pop_back();
        allowed = fmt::format("{} to {}", allowed.substr(1, dash - 1), allowed.substr(dash + kDash.size()));
    }
    for (std::size_t at = allowed.find(','); at != std::string::npos; at = allowed.find(',', at + 2)) {
        allowed.replace(at, 1, ", ");
    }
    return fmt::format("{}: \"{}\" is not {}{}", text.substr(0, colon), value, isRange ? "in the range " : "one of ",
                       allowed);
}

// The sentence about arguments that no command takes.
std::string sentenceOfExtras(const std::string& text) {
    // Newer versions of CLI11 write the command's name first.
    constexpr std::string_view kBeforeArguments = "not expected: ";
    const std::size_t at = text.find(kBeforeArguments);
    if (at == std::string::npos) {
        return text;
    }
    return fmt::format("unexpected argument \"{}\"", text.substr(at + kBeforeArguments.size()));
}

// CLI11's own sentences, and ours where those are hard to read.
std::string sentenceOf(const CLI::App& app, const CLI::App* command, const CLI::ParseError& error,
                       const std::vector<std::string>& arguments) {
    const int code = error.get_exit_code();
    const std::string text = error.what();
    if (code == static_cast<int>(CLI::ExitCodes::ExtrasError)) {
        const std::string unknown = unknownOption(app, command, arguments);
        // What is left over may be a part of a password.
        if (unknown.empty() && app.get_option("-X")->count() > 0) {
            return "unexpected arguments; quote each -X KEY=VALUE as one argument";
        }
        return unknown.empty() ? sentenceOfExtras(text) : unknown;
    }
    if (std::string sentence = sentenceOfValue(text); !sentence.empty()) {
        return sentence;
    }
    constexpr std::string_view kCannotConvert = "Could not convert: ";
    const std::size_t equals = text.find(" = ");
    if (text.starts_with(kCannotConvert) && equals != std::string::npos) {
        const std::string value = text.substr(equals + 3);
        const bool isNumber = value.find_first_not_of("0123456789", value.starts_with('-') ? 1 : 0) == value.npos;
        return fmt::format("{}: \"{}\" is {}", text.substr(kCannotConvert.size(), equals - kCannotConvert.size()),
                           value, isNumber ? "too large" : "not an integer");
    }
    if (const std::size_t most = text.find(": At Most 1 required"); most != std::string::npos) {
        return text.substr(0, most) + " is given more than once";
    }
    return text;
}

// `--version` asks for the program's version where no command is given. Null: it was not given so.
const CLI::App* commandBesideVersion(const CLI::App& app) {
    const auto commands = app.get_subcommands();
    return app.get_option(kVersion)->count() == 0 || commands.empty() ? nullptr : commands.front();
}

// An option of the command that stands before it; empty: none does.
std::string optionBeforeCommand(const CLI::App& app, const CLI::App& command,
                                const std::vector<std::string>& arguments) {
    for (const std::string& argument : arguments) {
        if (command.check_name(argument)) {
            break;
        }
        const std::string name = argument.substr(0, argument.find('='));
        const bool isOfAll = app.get_option_no_throw(name) != nullptr;
        if (name.starts_with("--") && !isOfAll && command.get_option_no_throw(name) != nullptr) {
            return name;
        }
    }
    return {};
}

std::string sentenceOfEarly(const std::string& option, const CLI::App& command) {
    return fmt::format("{} must come after {} (see bscope help {})", option, command.get_name(), command.get_name());
}

// A command that has a --version of its own was given it in the wrong place; any other takes none.
std::string sentenceOfVersion(const CLI::App& command) {
    const std::string& name = command.get_name();
    return command.get_option_no_throw(kVersion) != nullptr
               ? sentenceOfEarly(kVersion, command)
               : fmt::format("{} has no --version option (see bscope help {})", name, name);
}

int failParsing(const CLI::App& app, const CommandContext& context, const CLI::ParseError& error,
                const std::vector<std::string>& arguments) {
    if (const CLI::App* command = commandBesideVersion(app)) {
        return context.fail(kUsageError, sentenceOfVersion(*command));
    }
    const std::string unknown = unknownCommand(app);
    const bool isExtra = error.get_exit_code() == static_cast<int>(CLI::ExitCodes::ExtrasError);
    if (isExtra && !unknown.empty() && app.get_option("-X")->count() == 0 &&
        std::string(error.what()).find(unknown) != std::string::npos) {
        return failUnknownCommand(app, context, unknown);
    }
    const auto parsed = app.get_subcommands();
    const CLI::App* const command = parsed.empty() ? nullptr : parsed.front();
    const std::string early = command != nullptr ? optionBeforeCommand(app, *command, arguments) : std::string();
    if (!early.empty()) {
        return context.fail(kUsageError, sentenceOfEarly(early, *command));
    }
    const std::string hint = command == nullptr ? "bscope help" : "bscope help " + command->get_name();
    return context.fail(kUsageError, sentenceOf(app, command, error, arguments) + " (see " + hint + ')');
}

// The `--` of `proxy`, whose words CLI11 would split at commas and brackets; else the end.
auto findChildCommand(const CLI::App& app, const std::vector<std::string>& arguments) {
    auto word = arguments.begin();
    while (arguments.end() - word > 1 && word->starts_with('-')) {
        const CLI::Option* option = app.get_option_no_throw(*word);
        word += option != nullptr && option->get_items_expected_min() > 0 ? 2 : 1;
    }
    const auto separator = std::find(word, arguments.end(), "--");
    const bool takesCommand =
        word != separator && (*word == "proxy" || (*word == "check" && std::count(word, separator, "--producer") > 0));
    return takesCommand ? separator : arguments.end();
}

// Before parsing, whose errors quote arguments too. The value of a filter or a body is no address.
void hidePasswords(CommandContext& context, const std::vector<std::string>& arguments) {
    constexpr auto kTextOptions = std::to_array<std::string_view>({"--filter", "--body", "--header", "--rule"});
    std::string_view option;
    for (const std::string& argument : arguments) {
        if (argument.starts_with('-')) {
            option = std::string_view(argument).substr(0, argument.find('='));
        }
        if (std::ranges::count(kTextOptions, option) == 0) {
            context.hidePasswordOf(argument);
        }
    }
}

std::string requestedHelp(const CLI::App& app) {
    const auto commands = app.get_subcommands();
    if (commands.empty()) {
        return programHelp(app);
    }
    const CLI::Option* action = commands.front()->get_option_no_throw("ACTION");
    return commandHelp(*commands.front(), action != nullptr && action->count() > 0 ? action->results().front() : "");
}

int runWithPayloads(const CommandContext& context, const CommandAction& action) {
    const auto timeout = parseDuration("--timeout", context.connection.timeout).value_or(std::chrono::milliseconds());
    if (const auto prepared = context.payloads->prepare(context, timeout); !prepared) {
        return context.fail(prepared.error());
    }
    const auto application = context.payloads->needsNetwork() ? qtApplicationUnlessPresent() : nullptr;
    const int status = action();
    context.streams.out.flush();
    context.payloads->reportProblems(context);
    return context.finalStatus(status);
}

}  // namespace

void setUpCommandLine(CLI::App& app, CommandContext& context, CommandAction& action) {
    app.name("bscope");
    app.description("Explore the Apache Kafka wire protocol: message definitions, bytes and live brokers.");
    app.footer(
        "Run bscope help COMMAND for details and examples. Global and connection options can come before or after\n"
        "the command.\n"
        "\n"
        "Exit status: 0 success; 1 the data or response contains an error; 2 invalid usage or unreadable input;\n"
        "3 could not connect, authenticate or get a response.\n"
        "\n"
        "Examples:\n"
        "  export BROKERSCOPE_BOOTSTRAP=127.0.0.1:9092\n"
        "  bscope topics\n"
        "  bscope fetch orders --from -5 --follow\n"
        "  bscope fetch orders -n 5 --json | jq -r '.value | @base64d'\n"
        "  echo 'key:value' | bscope produce orders -K : --yes\n"
        "  bscope groups list --lag\n"
        "  bscope groups reset billing --to earliest --dry-run");
    app.add_flag(kVersion)->description("Display program version information and exit");
    app.require_subcommand(0, 1);
    addGlobalOptions(app, context.global);
    addConnectionOptions(app, context.connection);
    for (const CommandEntry& entry : commandTable()) {
        entry.add(app, context, action);
    }
    for (CLI::App* command : app.get_subcommands({})) {
        command->fallthrough();
    }
}

int runCli(const std::vector<std::string>& arguments, const CliStreams& streams) {
    CLI::App app;
    app.allow_windows_style_options(false);  // a value may start with a slash
    CommandContext context(streams);
    hidePasswords(context, arguments);
    CommandAction action;
    setUpCommandLine(app, context, action);
    const auto separator = findChildCommand(app, arguments);
    context.childCommand.assign(separator + (separator != arguments.end() ? 1 : 0), arguments.end());
    if (separator != arguments.end() && context.childCommand.empty()) {
        return context.fail(kUsageError, "-- needs a command (see bscope help proxy, or help check)");
    }
    try {
        // CLI11 takes the arguments in reverse order.
        app.parse(std::vector<std::string>(std::make_reverse_iterator(separator), arguments.rend()));
    } catch (const CLI::Success&) {
        streams.out << requestedHelp(app);
        return kDone;
    } catch (const CLI::ParseError& error) {
        return failParsing(app, context, error, {arguments.begin(), separator});
    }
    if (const CLI::App* command = commandBesideVersion(app)) {
        return context.fail(kUsageError, sentenceOfVersion(*command));
    }
    if (app.get_option(kVersion)->count() > 0) {
        context.line("bscope " BROKERSCOPE_VERSION);
        return kDone;
    }
    if (!action) {
        streams.err << programHelp(app);
        return kUsageError;
    }
    if (const auto prepared = applyProfile(context).and_then([&context] { return context.prepare(); }); !prepared) {
        return context.fail(prepared.error());
    }
    // diagnose reports them as its first step.
    if (const auto checked = checkConnectionOptions(context); !checked && !app.got_subcommand("diagnose")) {
        return context.fail(checked.error());
    }
    const int status = runWithPayloads(context, action);
    // Whoever reads it has not got all of it.
    return streams.out ? status : context.fail(kUsageError, "cannot write the output");
}

}  // namespace brokerscope
