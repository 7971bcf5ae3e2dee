#include "app/cli/messages/schema_command.h"

#include "app/cli/support/count_option.h"
#include "app/cli/support/message_choice.h"
#include "core/base/strings/parse_integer.h"
#include "core/schema/definition_choice.h"
#include "core/text/reference/layout_bnf.h"
#include "core/text/reference/layout_dump.h"
#include "core/text/reference/schema_json.h"
#include "core/text/reference/schema_text.h"
#include "core/text/reference/version_comparison.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <ostream>

namespace brokerscope {
namespace {

constexpr const char* kSchemaFooter =
    R"(NAME is MetadataRequest, Metadata (the request; with --diff, request and response), an API key number, or any other
definition, including Brokerscope's own: RecordBatch, OffsetIndex, ConnectAssignment (bscope completions lists all
names). --version defaults to the highest stable version.

Formats: text; json; bnf (the notation of Kafka's protocol guide up to 3.9: tagged fields before a TAG_BUFFER).
With --diff, the exit status is 1 if the versions differ.

Examples:
  bscope schema MetadataRequest --version 12
  bscope schema Fetch --diff 12..13
  bscope schema ProduceResponse --format bnf
  bscope schema --dump-layouts --release 3.9.2)";

struct SchemaOptions {
    std::string name;
    std::optional<int> version;
    std::string diff;
    bool dumpLayouts = false;
};

// "A..B".
std::optional<VersionPair> parsePair(std::string_view text) {
    const auto from = takeInteger<int>(text);
    if (!from || !text.starts_with("..")) {
        return std::nullopt;
    }
    return parseInteger<int>(text.substr(2)).transform([&from](int to) { return VersionPair{*from, to}; });
}

int runDiff(const CommandContext& context, const SchemaOptions& options) {
    const auto format = context.format({"text", "json"});
    if (!format) {
        return context.fail(format.error());
    }
    const auto pair = parsePair(options.diff);
    if (!pair) {
        return context.fail(kUsageError, "--diff: \"" + options.diff + "\" is not a version pair A..B");
    }
    const auto definition = definitionNamed(context.registry(), context.choice(), options.name);
    if (!definition) {
        return context.fail(definition.error());
    }
    const auto definitions = definitionsMeant(context.registry(), options.name, *definition, context.choice());
    const auto comparisons = compareVersions(context.registry(), definitions, *pair, context.choice());
    if (!comparisons) {
        return context.fail(comparisons.error());
    }
    if (*format == "json") {
        context.line(comparisonJson(*comparisons));
    } else {
        context.streams.out << comparisonText(*comparisons);
    }
    const bool isDifferent = std::ranges::any_of(
        *comparisons, [](const VersionComparison& comparison) { return !comparison.changes.empty(); });
    return isDifferent ? kDataError : kDone;
}

int runDump(const CommandContext& context, const std::string& name) {
    if (context.global.release.empty()) {
        return context.fail(kUsageError, "--dump-layouts requires --release");
    }
    std::vector<std::string> only;
    if (!name.empty()) {
        const auto definition = definitionNamed(context.registry(), context.choice(), name);
        if (!definition) {
            return context.fail(definition.error());
        }
        only = definitionsMeant(context.registry(), name, *definition, context.choice());
    }
    const auto dump = releaseDump(context.registry(), context.global.release, only);
    if (!dump) {
        return context.fail(dump.error());
    }
    context.streams.out << *dump;
    return kDone;
}

int runSchema(const CommandContext& context, const SchemaOptions& options) {
    if (options.dumpLayouts) {
        return runDump(context, options.name);
    }
    if (options.name.empty()) {
        return context.fail(kUsageError, "no message specified (see bscope help schema)");
    }
    if (!options.diff.empty() && options.version) {
        return context.fail(kUsageError, "--diff cannot be used with --version");
    }
    if (!options.diff.empty()) {
        return runDiff(context, options);
    }
    const auto format = context.format(kSchemaFormats);
    if (!format) {
        return context.fail(format.error());
    }
    const auto layout = chooseLayout(context, options.name, options.version);
    if (!layout) {
        return context.fail(layout.error());
    }
    const int headerVersion = headerVersionOf(context.registry(), context.choice(), **layout).value_or(-1);
    if (*format == "json") {
        context.line(schemaJson(**layout, headerVersion, fieldHelp));
    } else {
        context.streams.out << (*format == "bnf" ? layoutBnf(**layout)
                                                 : schemaText(**layout, headerVersion, fieldHelp));
    }
    return kDone;
}

}  // namespace

void addSchemaCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto options = std::make_shared<SchemaOptions>();
    CLI::App* command = app.add_subcommand("schema", "Show a message's layout, or the changes between two versions");
    command->footer(kSchemaFooter);
    command->add_option("NAME", options->name, "Message name or API key");
    command->add_option("--version", options->version, "Message version")->type_name("N")->check(checkVersion);
    command->add_option("--diff", options->diff, "Show the changes between two versions")->type_name("A..B");
    command->add_flag("--dump-layouts", options->dumpLayouts,
                      "Print all layouts of --release, or only those of NAME, in canonical form");
    command->callback(
        [&context, &action, options] { action = [&context, options] { return runSchema(context, *options); }; });
}

}  // namespace brokerscope
