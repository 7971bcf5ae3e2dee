#include "app/cli/captures/recording_command.h"

#include "app/cli/captures/capture_printer.h"
#include "app/cli/captures/recording_diff.h"
#include "app/cli/captures/recording_export.h"
#include "app/cli/captures/recording_replay_command.h"
#include "app/cli/support/input_files.h"
#include "app/cli/support/option_words.h"
#include "app/cli/support/payload_session.h"
#include "core/base/files/input_path.h"
#include "core/capture/exchange_fields.h"
#include "core/exchange/recording/recording_blocks.h"
#include "core/exchange/recording/recording_format.h"

#include <CLI/CLI.hpp>

namespace brokerscope {
namespace {

constexpr const char* kRecordingFooter =
    R"(A recording is a file written by --record. By default its exchanges are listed, one per line. --filter, --fields,
--summary and --verbose work as in capture, and the filter also applies to export, diff and replay.

--to json: one object per exchange, as in capture, plus "run", "internal", "masked", "requestHex" and "responseHex".
--to pcapng: a packet capture for Wireshark, with generated TCP and IP headers. --to hex: hex dumps with # comments.
--to vectors: one batch input line per message, with its result as "expect". Secrets are masked byte by byte, unless
--unmask is given and the recording contains them.

--diff OTHER compares the n-th exchange of each API in the two recordings, path by path. Volatile values (throttle time,
correlation IDs, timestamps, cluster-generated IDs) do not count as differences, and are shown with --verbose.

--replay sends the requests to --bootstrap in order and compares the responses. Topic IDs, producer IDs and epochs,
members, generations and fetch sessions are remapped to the values that the new cluster returns; --verbatim sends the
recorded bytes unchanged. Requests that change the cluster need confirmation on a terminal, and --yes elsewhere.
Background requests are excluded from diff and replay unless --internal is given.

Formats: text; json (one object per exchange).
The exit status is 1 if the recording is damaged, a listed exchange contains an error, or a difference is found; 3 if a
replayed request gets no response.

Examples:
  bscope recording run.bsrec
  bscope recording run.bsrec --filter 'api:Fetch error!=NONE' --verbose
  bscope recording run.bsrec --to pcapng --output run.pcapng
  bscope recording run.bsrec --to vectors --filter frame:12
  bscope recording before.bsrec --diff after.bsrec
  bscope --bootstrap 127.0.0.1:9092 recording run.bsrec --replay --yes)";

struct RecordingCommandOptions {
    std::string file;
    std::string filter;
    std::optional<std::string> fields;
    bool summary = false;
    bool verbose = false;
    std::string to;
    std::string output;
    std::string other;
    bool internal = false;
    bool replay = false;
    bool verbatim = false;
    bool isDryRun = false;
    std::string target = "auto";
};

// Sets `isDamaged` if the recording is in a damaged archive.
Result<std::shared_ptr<const ByteSource>> openRecording(const CommandContext& context, const std::string& path,
                                                        bool& isDamaged) {
    // The source outlives the copy's path.
    PipeCopies copies(context);
    auto file = copies.replacePipes({path}).and_then([&](const std::vector<std::string>& paths) {
        if (const auto damage = inspectInput(paths.front(), context.limits).value_or(InputInfo()).damage) {
            context.remark("bscope: " + damage->text());
            isDamaged = true;
        }
        return openInput(paths.front(), context.limits);
    });
    if (!file) {
        return std::unexpected<Error>(file.error());
    }
    const auto first = (*file)->bytes(0, kRecordingMagic.size());
    if (first && !isRecording(*first)) {
        return failure(MessageId::FileUnreadable, {path, "not a recording; use bscope capture for packet captures"});
    }
    std::shared_ptr<const ByteSource> source = std::move(*file);
    // A format of another program is said with the file's name.
    if (const auto blocks = RecordingBlocks::open(source); !blocks) {
        return failure(MessageId::FileUnreadable, {path, blocks.error().text()});
    }
    return source;
}

int listExchanges(const CommandContext& context, const RecordingCommandOptions& options,
                  std::shared_ptr<const ByteSource> file, Filter filter, bool isJson) {
    std::optional<CapturedFields> fields;
    if (options.fields) {
        auto parsed = CapturedFields::parse(*options.fields, context.registry());
        if (!parsed) {
            return context.fail(parsed.error());
        }
        fields = std::move(*parsed);
    }
    CaptureOptions capture;
    capture.messageLimits = context.limits;
    capture.schemas = context.choice();
    auto source = RecordedExchanges::open(context.registry(), std::move(file), capture);
    if (!source) {
        return context.fail(source.error());
    }
    CapturePrinter printer(context, {std::move(filter), std::move(fields), options.summary, options.verbose, isJson},
                           OrderedWork::workersOfMachine());
    while (source->readMore()) {
        printer.print(source->take());
    }
    source->finish();
    printer.print(source->take());
    printer.finish(source->statistics());
    return printer.hasError() ? kDataError : kDone;
}

int useRecording(const CommandContext& context, const RecordingCommandOptions& options, bool& isDamaged) {
    const auto format = context.format({"text", "json"});
    if (!format) {
        return context.fail(format.error());
    }
    const bool isJson = *format == "json";
    auto filter = Filter::parse(options.filter, exchangeVocabulary(context.registry()));
    if (!filter) {
        return context.fail(filter.error());
    }
    auto file = openRecording(context, options.file, isDamaged);
    if (!file) {
        return context.fail(file.error());
    }
    if (const auto apart = context.checkOutput(options.output, kAnyOutput, options.file); !apart) {
        return context.fail(apart.error());
    }
    if (!options.to.empty()) {
        return exportRecording(context, std::move(*file), {options.to, options.output, std::move(*filter)});
    }
    if (options.replay) {
        return replayRecording(context, {std::move(*file), std::move(*filter), options.target, options.internal,
                                         options.verbatim, options.verbose, isJson, options.isDryRun});
    }
    if (options.other.empty()) {
        return listExchanges(context, options, std::move(*file), std::move(*filter), isJson);
    }
    auto other = openRecording(context, options.other, isDamaged);
    if (!other) {
        return context.fail(other.error());
    }
    return diffRecordings(
        context, {std::move(*file), std::move(*other), std::move(*filter), options.internal, options.verbose, isJson});
}

int runRecording(const CommandContext& context, const RecordingCommandOptions& options) {
    bool isDamaged = false;
    const int status = useRecording(context, options, isDamaged);
    return status == kDone && isDamaged ? kDataError : status;
}

}  // namespace

void addRecordingCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto options = std::make_shared<RecordingCommandOptions>();
    CLI::App* command =
        app.add_subcommand("recording", "List, export, compare or replay a recording made with --record");
    command->footer(kRecordingFooter);
    command->add_option("FILE", options->file, "Recording file")->required();
    command->add_option("--filter", options->filter, "Use only exchanges that match the filter")->type_name("FILTER");
    auto* fields =
        command->add_option("--fields", options->fields, "Print only these fields (comma-separated names or paths)")
            ->type_name("NAME,PATH");
    auto* summary =
        command->add_flag("--summary", options->summary, "Print statistics for the recording instead of the exchanges");
    auto* verbose = command->add_flag("--verbose", options->verbose,
                                      "Print full message trees; with --diff or --replay, also volatile differences");
    auto* to = command->add_option("--to", options->to, "Export to another format")
                   ->check(CLI::IsMember(recordingExportForms()))
                   ->type_name("FORMAT");
    command->add_option("--output", options->output, "Export file (default or -: standard output)")
        ->needs(to)
        ->type_name("FILE");
    auto* diff = command->add_option("--diff", options->other, "Compare with another recording")->type_name("OTHER");
    auto* replay = command->add_flag("--replay", options->replay, "Resend the requests and compare the responses");
    command->add_flag("--verbatim", options->verbatim, "Replay the recorded bytes unchanged, without remapping IDs")
        ->needs(replay);
    command
        ->add_flag("--dry-run", options->isDryRun,
                   "Print what each replayed write would change, and send none of the requests")
        ->needs(replay);
    command->add_option("--target", options->target, "Replay target: auto, any, controller, a broker ID or HOST:PORT")
        ->needs(replay)
        ->type_name("TARGET");
    command->add_flag("--internal", options->internal, "Also compare and replay background requests");
    fields->excludes(summary)->excludes(verbose);
    summary->excludes(verbose);
    for (CLI::Option* alone : {to, diff, replay}) {
        alone->excludes(fields)->excludes(summary);
    }
    to->excludes(diff)->excludes(replay)->excludes(verbose);
    diff->excludes(replay);
    context.payloads->addOptions(*command);
    suggestWords(command->get_option("--target"), {"auto", "any", "controller"});
    command->callback(
        [&context, &action, options] { action = [&context, options] { return runRecording(context, *options); }; });
}

}  // namespace brokerscope
