#include "app/cli/captures/capture_command.h"
#include "app/cli/captures/delivery_output.h"

#include "app/cli/captures/capture_printer.h"
#include "app/cli/streams/freed_memory.h"
#include "app/cli/streams/interruption.h"
#include "app/cli/support/input_files.h"
#include "app/cli/support/payload_session.h"
#include "app/cli/support/wildcards.h"
#include "core/base/files/file_signature.h"
#include "core/capture/capture_paths.h"
#include "core/capture/exchange_fields.h"
#include "core/exchange/recording/recording_format.h"
#include "core/workbench/groups/log_zone.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <thread>

namespace brokerscope {
namespace {

constexpr const char* kCaptureFooter =
    R"(Reads pcap and pcapng files, or standard input (-) so that a live capture can be piped in. Kafka traffic is detected on
any port; --port specifies the broker's. Prints one line per exchange when its response arrives. Unreadable data is
reported on stderr, or as an object in the output with --format json. Recordings made with --record can be read too:
"frame" is then the exchange number, and "connection:3" stands for the client of the third connection.
Several capture files, such as rotated ones, are read as one stream in the order of their first packets. A file may be
compressed (gzip, zstd, lz4, xz, bzip2), a zip or tar archive of captures, or the text that tcpdump -X prints.
Protocol debug logs are read too: Java's NetworkClient at DEBUG, librdkafka's debug=protocol and a broker's request log.
Their exchanges are marked as rebuilt, and have the bodies that the log has.

--filter takes space-separated conditions: api:Fetch version>=12 error!=NONE latency>100ms topic:orders, negation
-( ... ), and paths such as response.topics[].errorCode:3. --fields takes keys of the JSON object (frame, time,
connection, api, api.version, correlationId, requestBytes, errors ...), filter columns (latency, topic ...) and paths.
It prints one line per exchange, with tabs between fields and commas between the values of one field.

Formats: text; json (one object per exchange).
The exit status is 1 if a response contains an error code, or bytes are malformed or unreadable (dropped by the capture
in either direction, or of an unknown link type). Records and structures inside bytes fields are checked too. With
--summary, or with --fields that omit diagnostics, only the first batches of each connection are.
Ctrl+C ends --follow with status 0.
With --delivery the status is 1 for records that are lost, duplicated or reordered, or could not be read.

Examples:
  bscope capture kafka.pcap
  bscope capture kafka.pcap --summary
  bscope capture kafka.pcap0 kafka.pcap1
  bscope capture kafka.pcap.gz
  bscope capture kafka.pcap --filter 'api:Metadata error!=NONE' --verbose
  bscope capture kafka.pcap --fields frame,time,api,api.version,request.topics[].name
  bscope capture run.bsrec --filter error!=NONE
  dumpcap -i lo -w - -f 'tcp port 9092' | bscope capture - --format json)";

// How long a growing file is left alone before it is looked at again.
constexpr std::chrono::milliseconds kFollowPause{100};

struct CaptureCommandOptions {
    std::vector<std::string> files;
    std::string filter;
    std::string logZone;
    std::optional<std::string> fields;
    bool summary = false;
    bool verbose = false;
    bool follow = false;
    bool delivery = false;
    std::optional<std::uint16_t> port;
};

Result<CapturePrinting> readPrinting(const CommandContext& context, const CaptureCommandOptions& options) {
    const auto format = context.format({"text", "json"});
    if (!format) {
        return std::unexpected<Error>(format.error());
    }
    auto filter = Filter::parse(options.filter, exchangeVocabulary(context.registry()));
    if (!filter) {
        return std::unexpected<Error>(filter.error());
    }
    std::optional<CapturedFields> fields;
    if (options.fields) {
        auto parsed = CapturedFields::parse(*options.fields, context.registry());
        if (!parsed) {
            return std::unexpected<Error>(parsed.error());
        }
        fields = std::move(*parsed);
    }
    return CapturePrinting{std::move(*filter), std::move(fields), options.summary,
                           options.verbose,    *format == "json", options.port};
}

// A pipe is opened when its turn comes: its writer may be waiting for the one before.
CapturePieces::Next pipeChunks(const CommandContext& context, const std::string& path,
                               std::shared_ptr<PieceReader> pipe, ByteView first) {
    return [&context, path, pipe = std::move(pipe), first]() mutable -> Result<ByteView> {
        if (pipe == nullptr) {
            auto opened = PieceReader::open(path, context.streams.in);
            if (!opened) {
                return std::unexpected(std::move(opened.error()));
            }
            pipe = std::make_shared<PieceReader>(std::move(*opened));
        }
        const ByteView chunk = first.empty() ? pipe->next() : std::exchange(first, {});
        return pipe->hasFailed() ? failure(MessageId::FileUnreadable, {pipeName(path), "read error"})
                                 : Result<ByteView>(chunk);
    };
}

// A log may list its first request anywhere.
bool mayBeProtocolLog(ByteView first) {
    const std::string_view text = asText(first);
    const auto has = [text](auto part) { return text.find(part) != std::string_view::npos; };
    const bool isTcpdump = text.starts_with("tcpdump") || has(": Flags [") || has(" IP (");
    return has(' ') && !has('\0') && !isTcpdump && exchangeFormatOf(first) == ExchangeFormat::None;
}

// A capture is read from a pipe as it comes. A recording, an archive or a log is copied first.
Result<void> addPipe(const CommandContext& context, std::string& path, bool isFirst, PipeCopies& copies,
                     CaptureFilesOptions& options) {
    if (!isFirst) {
        options.pipes[pipeName(path)] = pipeChunks(context, path, nullptr, {});
        path = pipeName(path);
        return {};
    }
    return PieceReader::open(path, context.streams.in).and_then([&](PieceReader opened) -> Result<void> {
        const auto pipe = std::make_shared<PieceReader>(std::move(opened));
        const ByteView first = pipe->next();
        if (isRecording(first) || wrappingOf(first) != Wrapping::None || mayBeProtocolLog(first)) {
            return copies.copy(path, *pipe, first).transform([&path](std::string copy) { path = std::move(copy); });
        }
        options.pipes[pipeName(path)] = pipeChunks(context, path, pipe, first);
        path = pipeName(path);
        return {};
    });
}

Result<std::unique_ptr<CaptureFiles>> openFiles(const CommandContext& context, const CaptureCommandOptions& options,
                                                PipeCopies& copies) {
    CaptureFilesOptions reading = captureFilesOptions(context);
    reading.capture.port = options.port;
    reading.follow = options.follow;
    const auto logs = logOptionsForZone(options.logZone);
    if (!logs) {
        return std::unexpected(logs.error());
    }
    reading.logZone = logs->zone;
    reading.logZoneName = logs->zoneName;
    std::vector<std::string> paths = options.files;
    for (std::string& path : paths) {
        auto added = isPipePath(path) ? addPipe(context, path, &path == paths.data(), copies, reading) : Result<void>();
        if (!added) {
            return std::unexpected(std::move(added.error()));
        }
    }
    return CaptureFiles::open(context.registry(), paths, std::move(reading));
}

// True when Ctrl+C ended it.
bool readAll(const CaptureCommandOptions& options, bool isLive, CaptureFiles& files, CapturePrinter& printer) {
    std::optional<Interruption> interruption;
    if (options.follow) {
        interruption.emplace();
    }
    while (!files.error() && !(interruption && interruption->isAsked())) {
        if (!files.readMore()) {
            if (!options.follow || options.files.back() == "-") {
                break;
            }
            std::this_thread::sleep_for(kFollowPause);
        } else if (!files.isRefused()) {
            printer.print(files.take());
            if (isLive) {
                printer.flush();
            }
        }
    }
    return interruption && interruption->isAsked();
}

int runCapture(const CommandContext& context, const CaptureCommandOptions& options) {
    keepFreedMemory();
    auto printing = readPrinting(context, options);
    if (!printing) {
        return context.fail(printing.error());
    }
    if (options.delivery) {
        return printDelivery(context, options.files, printing->isJson);
    }
    PipeCopies copies(context);
    const auto opened = openFiles(context, options, copies);
    if (!opened) {
        return context.fail(opened.error());
    }
    CaptureFiles& files = **opened;
    const bool isLive = options.follow || std::ranges::any_of(options.files, isPipePath);
    CapturePrinter printer(context, std::move(*printing), isLive ? 0 : OrderedWork::workersOfMachine());
    const bool isStopped = readAll(options, isLive, files, printer);
    files.finish();
    printer.flush();
    const auto failed = files.failure();
    if (failed && (files.isRefused() || failed == files.error())) {
        return context.fail(*failed);
    }
    printer.print(files.take());
    for (const std::string& note : files.notes()) {
        context.remark(note);
    }
    printer.finish(files.statistics());
    return printer.hasError() && !isStopped ? kDataError : kDone;
}

}  // namespace

void addCaptureCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto options = std::make_shared<CaptureCommandOptions>();
    CLI::App* command =
        app.add_subcommand("capture", "List the Kafka exchanges in a capture, recording or protocol log");
    command->footer(kCaptureFooter);
    command
        ->add_option("FILE", options->files,
                     "Captures, protocol logs or archives of them, - for standard input, or a recording")
        ->required();
    command->add_option("--filter", options->filter, "Show only exchanges that match the filter")->type_name("FILTER");
    auto* fields =
        command->add_option("--fields", options->fields, "Print only these fields (comma-separated names or paths)")
            ->type_name("NAME,PATH");
    auto* summary =
        command->add_flag("--summary", options->summary, "Print statistics for the capture instead of the exchanges");
    auto* verbose = command->add_flag("--verbose", options->verbose, "Print full message trees, including records");
    command->add_option("--port", options->port, "Read only connections to this broker port")
        ->check(CLI::Range(1, 65535))
        ->type_name("N");
    command->add_flag("-f,--follow", options->follow, "Keep reading as the file grows, until Ctrl+C");
    command->add_option("--log-zone", options->logZone, "Zone of log times that have none (default: UTC)")
        ->type_name("ZONE");
    command
        ->add_flag("--delivery", options->delivery,
                   "Print what became of the produced records, and where their time went")
        ->excludes("--filter", "--fields", "--summary", "--verbose", "--port", "--follow");
    fields->excludes(summary);
    fields->excludes(verbose);
    summary->excludes(verbose);
    context.payloads->addOptions(*command);
    command->callback([&context, &action, options] {
        expandWildcards(options->files);
        action = [&context, options] { return runCapture(context, *options); };
    });
}

}  // namespace brokerscope
