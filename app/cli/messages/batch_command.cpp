#include "app/cli/messages/batch_command.h"

#include "app/cli/messages/batch_answer.h"
#include "app/cli/messages/line_reader.h"

#include <CLI/CLI.hpp>
#include <ostream>

namespace brokerscope {
namespace {

constexpr const char* kBatchFooter = R"(Input lines:
  {"op":"decode","name":"FetchResponse","version":13,"hex":"..."}
  {"op":"encode","name":"FetchRequest","version":13,"json":{...}}
  {"op":"annotate", ...as decode} adds "fields", which cover every byte once
  "frame":true includes the size prefix and header; "release":"3.9.2" selects one release.
Secrets are not masked. The exit status is 0 if every input line produced an output line.

Examples:
  echo '{"op":"decode","name":"ApiVersionsRequest","version":3,"hex":"046b707804312e3000"}' | bscope batch
  bscope batch < lines.jsonl > results.jsonl)";

int runBatch(const CommandContext& context) {
    if (const auto format = context.format(kBatchFormats); !format) {
        return context.fail(format.error());
    }
    std::ostream& out = context.streams.out;
    LineReader lines(context.streams.in, context.limits.jsonInput, [&out] { out.flush(); });
    std::string_view line;
    while (lines.next(line)) {
        if (!lines.warning().empty()) {
            context.fail(kDone, "warning: " + std::string(lines.warning()));
        }
        if (lines.isTooLong()) {
            out << refusalAnswer({MessageId::LimitExceeded,
                                  {"jsonInput", "the line", std::to_string(context.limits.jsonInput)},
                                  std::nullopt,
                                  {}});
        } else {
            out << batchAnswer(context, line);
        }
        out << '\n';
    }
    out.flush();
    if (context.streams.in.bad()) {
        return context.fail(Error{MessageId::FileUnreadable, {"standard input", "read error"}, std::nullopt, {}});
    }
    if (const auto& error = lines.error()) {
        return context.fail(Error{MessageId::FileUnreadable, {"standard input", error->text()}, std::nullopt, {}});
    }
    return kDone;
}

}  // namespace

void addBatchCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    CLI::App* command = app.add_subcommand("batch", "Decode and encode JSON lines, for scripts in other languages");
    command->footer(kBatchFooter);
    command->callback([&context, &action] { action = [&context] { return runBatch(context); }; });
}

}  // namespace brokerscope
