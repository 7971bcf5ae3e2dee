#include "app/cli/help_text.h"

#include "app/cli/support/option_words.h"
#include "core/security/config_text.h"

#include <CLI/CLI.hpp>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

constexpr std::size_t kHelpWidth = 100;
constexpr std::size_t kCommandColumn = 15;
constexpr std::size_t kOptionColumn = 30;
constexpr std::string_view kExampleStart = "Examples:";

// `text` after `head`, with further lines indented as far. A long word, such as JSON, breaks after a comma.
std::string wrappedHelp(std::string head, std::string_view text) {
    const std::string indent(head.size(), ' ');
    const std::size_t room = kHelpWidth - std::min(head.size(), kHelpWidth / 2);
    std::string out;
    while (text.size() > room) {
        std::size_t end = text.rfind(' ', room);
        if (end == std::string_view::npos || end < room / 2) {
            const std::size_t comma = text.rfind(',', room - 1);
            end = comma != std::string_view::npos && comma > 0 ? comma + 1 : room;
        }
        out += std::exchange(head, indent) + std::string(text.substr(0, end)) + '\n';
        text.remove_prefix(std::min(text.size(), text.find_first_not_of(' ', end)));
    }
    out += head + std::string(text);
    return out.erase(out.find_last_not_of(' ') + 1) + '\n';
}

std::string helpRow(const std::string& term, std::size_t column, std::string_view text) {
    const std::string head = "  " + term + "  ";
    if (head.size() > column) {
        return "  " + term + '\n' + wrappedHelp(std::string(column, ' '), text);
    }
    return wrappedHelp(fmt::format("{:<{}}", head, column), text);
}

// It stays a command that can be pasted: it breaks before an option, outside quotes.
std::string wrappedExample(std::string line) {
    std::string out;
    constexpr std::string_view kContinuation = "            ";  // deeper than an option of the help
    while (line.size() > kHelpWidth) {
        std::size_t end = 0;
        bool isQuoted = false;
        for (std::size_t at = 0; at + 2 < kHelpWidth; ++at) {
            isQuoted = isQuoted != (line[at] == '\'');
            if (!isQuoted && at > kContinuation.size() && line[at] == ' ' &&
                (line[at + 1] == '-' || line[at + 1] == '|')) {
                end = at;
            }
        }
        if (end == 0) {
            break;
        }
        out += line.substr(0, end) + " \\\n";
        line.replace(0, end + 1, kContinuation);
    }
    return out + line + '\n';
}

// Where the text of a line begins: after its indent, or after the term of a table's row.
std::size_t textColumn(std::string_view line) {
    constexpr std::size_t kMaxTermWidth = 32;
    const std::size_t first = std::min(line.find_first_not_of(' '), line.size());
    const std::size_t gap = line.find("  ", first);
    return gap < kMaxTermWidth ? std::min(line.find_first_not_of(' ', gap), line.size()) : first;
}

// A line continues the one before it if it is indented as far as the text of that one, unless both stand alone.
std::string wrappedDetails(std::string_view details) {
    std::string out;
    std::string head;
    std::string text;
    bool isExample = false;
    const auto flush = [&] {
        out += text.empty() ? "" : wrappedHelp(std::exchange(head, {}), std::exchange(text, {}));
    };
    while (!details.empty()) {
        const std::string_view line = details.substr(0, details.find('\n'));
        details.remove_prefix(std::min(details.size(), line.size() + 1));
        const std::size_t column = textColumn(line);
        const bool isListing = !head.empty() && head.find_first_not_of(' ') == std::string::npos;
        isExample = line == kExampleStart || (isExample && !line.empty());
        if (line.empty() || isExample) {
            flush();
            out += wrappedExample(std::string(line));
        } else if (!text.empty() && !isListing && line.find_first_not_of(' ') == head.size() &&
                   (column == head.size() || !head.empty())) {
            text += ' ' + std::string(line.substr(head.size()));
        } else {
            flush();
            head = line.substr(0, column);
            text = line.substr(column);
        }
    }
    flush();
    return out;
}

std::string optionRow(const CLI::Option& option) {
    const std::string& description = option.get_description();
    std::vector<std::string> notes;
    const std::vector<std::string> words = wordsOf(option);
    if (std::ranges::any_of(
            words, [&description](const std::string& word) { return description.find(word) == std::string::npos; })) {
        notes.push_back(fmt::format("{}", fmt::join(words, ", ")));
    }
    if (const std::string range = rangeOf(option); !range.empty()) {
        notes.push_back(range);
    }
    if (option.get_items_expected_max() > 0 && !option.get_default_str().empty()) {
        notes.push_back("default " + option.get_default_str());
    }
    const std::string value = valueNameOf(option);
    const std::string term = option.get_positional() ? option.get_name()
                                                     : fmt::format("{}{}{}", fmt::join(namesOf(option), ", "),
                                                                   value.empty() ? "" : " ", value);
    return helpRow(term, kOptionColumn,
                   notes.empty() ? description : fmt::format("{} ({})", description, fmt::join(notes, "; ")));
}

std::string argumentsOf(const CLI::App& command) {
    std::string text;
    for (const CLI::Option* option : ownOptions(command)) {
        if (option->get_positional()) {
            const std::string word = option->get_name() + (option->get_expected_max() > 1 ? "..." : "");
            text += ' ' + (option->get_required() ? word : '[' + word + ']');
        }
    }
    return text;
}

std::string helpSection(std::string_view title, const std::string& rows) {
    return rows.empty() ? "" : fmt::format("\n{}:\n{}", title, rows);
}

}  // namespace

std::string programHelp(const CLI::App& app) {
    std::string out = wrappedHelp({}, app.get_description()) + "\nUsage: bscope [OPTIONS] COMMAND [ARGUMENTS]\n";
    for (const auto& [task, names] : commandTasks()) {
        std::string rows;
        for (const std::string& name : splitList(names, " ")) {
            rows += helpRow(name, kCommandColumn, app.get_subcommand(name)->get_description());
        }
        out += helpSection(task, rows);
    }
    std::map<std::string, std::string> groups;
    for (const CLI::Option* option : ownOptions(app)) {
        const bool isCommon = option->get_group().ends_with(" options");
        groups[isCommon ? option->get_group() : "Global options"] += optionRow(*option);
    }
    for (const auto& [title, rows] : groups) {
        out += helpSection(title, rows);
    }
    return out + '\n' + wrappedDetails(app.get_footer());
}

std::string commandHelp(const CLI::App& command, std::string_view action) {
    const std::span<const ActionEntry> actions = commandEntry(command).actions;
    const auto chosen = std::ranges::find(actions, action, &ActionEntry::name);
    const bool isWhole = chosen == actions.end();
    std::string arguments;
    std::string options;
    for (const CLI::Option* option : ownOptions(command)) {
        if (isWhole || option == command.get_help_ptr() || chosen->takes(*option)) {
            (option->get_positional() ? arguments : options) += optionRow(*option);
        }
    }
    std::string actionRows;
    for (const ActionEntry& each : isWhole ? actions : actions.first(0)) {
        actionRows += helpRow(std::string(each.name), kCommandColumn, each.description);
    }
    const std::string usage = isWhole ? argumentsOf(command) : fmt::format(" {} {}", chosen->name, chosen->arguments);
    return wrappedHelp({}, isWhole ? command.get_description() : std::string(chosen->description)) + '\n' +
           wrappedHelp("Usage: ", fmt::format("bscope {}{}{}[OPTIONS]", command.get_name(), usage,
                                              usage.ends_with(' ') ? "" : " ")) +
           helpSection("Actions", actionRows) + helpSection("Arguments", arguments) + helpSection("Options", options) +
           "\nbscope help lists the options of all commands, such as -b HOST:PORT, --yes and --json.\n\n" +
           wrappedDetails(isWhole ? command.get_footer() : std::string(chosen->details));
}

}  // namespace brokerscope
