#include "app/cli/proxy/explain_command.h"
#include "core/investigation/pasted_text.h"

#include "app/cli/support/input_files.h"
#include "core/base/strings/control_characters.h"
#include "core/investigation/findings/known_errors.h"
#include "core/investigation/investigation.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

constexpr const char* kExplainFooter =
    R"(Says what an error means in protocol terms, what usually causes it, and which command to run next. TEXT is an error
code, an error name, an exception, or lines from a log with their stack trace. It connects to nothing.

Formats: text; json (one object per match). The exit status is 1 if nothing in the text is known.

Examples:
  bscope explain 27
  bscope explain NotEnoughReplicasException
  bscope explain 'Connection to node -1 (kafka/10.0.0.5:9092) could not be established'
  kubectl logs app-0 --tail 50 | bscope explain)";

constexpr std::uint64_t kMaxShortErrorBytes = 8192;

// A timeline's finding has the name in its message.
const ErrorCodeInfo* errorBehind(const SchemaRegistry& registry, const Finding& finding) {
    const KnownError* known = knownErrorOf(finding);
    const auto named = std::ranges::find_if(registry.errorCodes(), [&](const ErrorCodeInfo& error) {
        return known != nullptr ? known->error == error.name
                                : (' ' + finding.message).find(' ' + error.name) != std::string::npos;
    });
    return named != registry.errorCodes().end() ? &*named : nullptr;
}

void printExplanation(const CommandContext& context, const Finding& finding, bool isJson) {
    if (!isJson) {
        const auto safe = [](const std::string& text) { return escapedControls(text, LineBreaks::Escaped); };
        context.line(fmt::format("{} ({})\n  {}{}.", finding.title, finding.code, safe(finding.message),
                                 finding.certainty == Certainty::Inferred ? " (inferred)" : ""));
        if (!finding.advice.empty()) {
            context.line("  " + safe(finding.advice));
        }
        if (!finding.next.empty()) {
            context.line("  Next: " + safe(finding.next));
        }
        return;
    }
    using OrderedJson = nlohmann::ordered_json;
    const ErrorCodeInfo* error = errorBehind(context.registry(), finding);
    const OrderedJson object{
        {"code", finding.code},
        {"error", error != nullptr ? OrderedJson{{"code", error->code}, {"name", error->name}} : OrderedJson()},
        {"message", finding.message},
        {"advice", finding.advice},
        {"next", finding.next.empty() ? OrderedJson() : OrderedJson(finding.next)},
        {"title", finding.title},
        {"count", finding.count},
        {"certainty", certaintyName(finding.certainty)}};
    context.line(object.dump(-1, ' ', true, OrderedJson::error_handler_t::replace));
}

std::shared_ptr<const ByteSource> sourceOfText(const std::string& text) {
    return std::make_shared<MemoryByteSource>(ByteBuffer(text.begin(), text.end()));
}

int explainText(const CommandContext& context, const std::shared_ptr<const ByteSource>& text, bool isJson) {
    const std::string start(asText(text->bytes(0, kMaxShortErrorBytes).value_or(ByteBuffer())));
    const std::string line = start.size() < kMaxShortErrorBytes ? asErrorLine(context.registry(), start) : start;
    if (line == "NONE") {
        return context.fail(kDataError, "NONE (0) is no error: the request succeeded");
    }
    const NamedInput input("text", line != start ? sourceOfText(line) : text);
    Investigation investigation(context.registry(), {.files = {.logs = {input.path()}}},
                                {.options = investigationOptions(context, {}, {.isAboutKafka = true})});
    investigation.run({});
    const InvestigationSnapshot& snapshot = *investigation.finish();
    bool isKnown = false;
    for (const Finding& finding : *snapshot.findings) {
        if (finding.code != "NOT_OBSERVED") {
            printExplanation(context, finding, isJson);
            isKnown = true;
        }
    }
    for (const TextLogReport& report : snapshot.files.logs) {
        if (isKnown && report.unknownLines > 0) {
            context.remark(fmt::format("bscope: other Kafka lines that were not understood: {}", report.unknownLines));
        }
    }
    if (const std::string failure = snapshot.failure(); !failure.empty()) {
        return context.fail(kDataError, failure);
    }
    if (isKnown) {
        return kDone;
    }
    return context.fail(
        kDataError,
        snapshot.timelines.empty()
            ? "no known error in this text. Include the whole line and any \"Caused by\" lines; to read a file, use "
              "bscope findings FILE"
            : "no known error in this text, but it has group events: bscope groups watch --file shows them");
}

int runExplain(const CommandContext& context, const std::vector<std::string>& words) {
    const auto format = context.format({"text", "json"});
    if (!format) {
        return context.fail(format.error());
    }
    if (const std::string text = fmt::format("{}", fmt::join(words, " ")); !words.empty() && text != "-") {
        return explainText(context, sourceOfText(text), *format == "json");
    }
    PipeCopies copies(context);
    const auto input = copies.replacePipes({"-"}).and_then(
        [&](const auto& paths) { return openInput(paths.front(), context.limits); });
    return input ? explainText(context, *input, *format == "json") : context.fail(input.error());
}

}  // namespace

void addExplainCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto words = std::make_shared<std::vector<std::string>>();
    CLI::App* command = app.add_subcommand("explain", "Explain an error code, an exception or an error line");
    command->footer(kExplainFooter);
    // The parser would split a line in [brackets] as a list, so the first word is a single value.
    auto first = std::make_shared<std::optional<std::string>>();
    command->add_option("TEXT", *first, "The error; without it, standard input is read");
    command->add_option("MORE", *words, "Further words of an unquoted TEXT");
    command->callback([&context, &action, first, words] {
        if (*first) {
            words->insert(words->begin(), **first);
        }
        action = [&context, words] { return runExplain(context, *words); };
    });
}

}  // namespace brokerscope
