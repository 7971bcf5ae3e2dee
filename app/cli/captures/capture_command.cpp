#include "app/cli/captures/capture_command.h"

#include "app/cli/captures/capture_printer.h"
#include "app/cli/support/interruption.h"
#include "app/cli/support/piece_reader.h"
#include "core/base/file_byte_source.h"
#include "core/capture/exchange_fields.h"
#include "core/capture/exchange_source.h"
#include "core/exchange/recording_format.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <filesystem>
#include <map>
#include <thread>

namespace brokerscope {
namespace {

constexpr const char* kCaptureFooter =
    R"(Reads pcap and pcapng files, or standard input (-) so that a live capture can be piped in. Kafka traffic is detected on
any port; --port specifies the broker's. Prints one line per exchange when its response arrives. Unreadable data is
reported on stderr, or as an object in the output with --format json. Recordings made with --record can be read too:
"frame" is then the exchange number, and "connection:3" stands for the client of the third connection.
Several capture files, such as rotated ones, are read as one stream in the order of their first packets.

--filter takes space-separated conditions: api:Fetch version>=12 error!=NONE latency>100ms topic:orders, negation
-( ... ), and paths such as response.topics[].errorCode:3. --fields takes keys of the JSON object (frame, time,
connection, api, api.version, correlationId, requestBytes, errors ...), filter columns (latency, topic ...) and paths.
It prints one line per exchange, with tabs between fields and commas between the values of one field.

Formats: text; json (one object per exchange).
The exit status is 1 if a response contains an error code, or bytes are malformed or unreadable (dropped by the capture
in either direction, or of an unknown link type). Records and structures inside bytes fields are checked too, except
with --summary, or with --fields that omit diagnostics. Ctrl+C ends --follow with status 0.

Examples:
  bscope capture kafka.pcap
  bscope capture kafka.pcap --summary
  bscope capture kafka.pcap0 kafka.pcap1
  bscope capture kafka.pcap --filter 'api:Metadata error!=NONE' --verbose
  bscope capture kafka.pcap --fields frame,time,api,api.version,request.topics[].name
  bscope capture run.bsrec --filter error!=NONE
  dumpcap -i lo -w - -f 'tcp port 9092' | bscope capture - --format json)";

// How long a growing file is left alone before it is looked at again.
constexpr std::chrono::milliseconds kFollowPause{100};

struct CaptureCommandOptions {
    std::vector<std::string> files;
    std::string filter;
    std::optional<std::string> fields;
    bool summary = false;
    bool verbose = false;
    bool follow = false;
    std::optional<std::uint16_t> port;
};

Result<CapturePrinting> readPrinting(const CommandContext& context, const CaptureCommandOptions& options) {
    const auto format = context.format({"text", "json"});
    if (!format) {
        return tl::unexpected<Error>(format.error());
    }
    auto filter = Filter::parse(options.filter, exchangeVocabulary(context.registry()));
    if (!filter) {
        return tl::unexpected<Error>(filter.error());
    }
    std::optional<CapturedFields> fields;
    if (options.fields) {
        auto parsed = CapturedFields::parse(*options.fields, context.registry());
        if (!parsed) {
            return tl::unexpected<Error>(parsed.error());
        }
        fields = std::move(*parsed);
    }
    return CapturePrinting{std::move(*filter), std::move(fields), options.summary,
                           options.verbose,    *format == "json", options.port};
}

// The file is no capture, or unreadable from its first byte on: that is said of the file, not in the list.
bool isUnknown(const ExchangeSource& source) {
    return source.error() && source.statistics().bytes == 0;
}

// What comes is to be seen at once.
bool isLive(const PieceReader& pieces, bool follow) {
    return follow || !pieces.mayGrow();
}

// A capture is read as its bytes come, a recording from its file. `pieces` must outlive the source.
Result<std::unique_ptr<ExchangeSource>> openSource(const CommandContext& context, const CaptureCommandOptions& options,
                                                   PieceReader& pieces) {
    CaptureOptions capture;
    capture.messageLimits = context.limits;
    capture.schemas = context.choice();
    capture.port = options.port;
    auto keys = KeyLog::forCapture(options.files.front(), context.connection.keyLog);
    if (!keys) {
        return tl::unexpected(keys.error());
    }
    capture.keyLog = std::move(*keys);
    const ByteView first = pieces.next();
    if (!isRecording(first)) {
        return std::make_unique<CapturePieces>(
            context.registry(), capture, [&pieces, first = ByteView(first)]() mutable {
                return Result<ByteView>(first.empty() ? pieces.next() : std::exchange(first, {}));
            });
    }
    if (!pieces.mayGrow()) {
        return failure(MessageId::Other, {"a recording cannot be read from standard input; pass its file name"});
    }
    auto file = FileByteSource::open(options.files.front());
    if (!file) {
        return tl::unexpected<Error>(file.error());
    }
    return openExchangeSource(context.registry(), std::move(*file), capture);
}

// True when Ctrl+C ended it.
bool readAll(PieceReader& pieces, bool follow, ExchangeSource& source, CapturePrinter& printer) {
    std::optional<Interruption> interruption;
    if (follow) {
        interruption.emplace();
    }
    while (!source.error() && !(interruption && interruption->isAsked())) {
        if (!source.readMore()) {
            if (!follow || !pieces.mayGrow() || pieces.hasFailed()) {
                break;
            }
            std::this_thread::sleep_for(kFollowPause);
            continue;
        }
        if (isUnknown(source)) {
            return false;
        }
        printer.print(source.take());
        if (isLive(pieces, follow)) {
            printer.flush();
        }
    }
    return interruption && interruption->isAsked();
}

// The time of a capture file's first packet; the maximum if it has none.
Result<std::int64_t> firstPacketNs(const CommandContext& context, const std::string& path) {
    auto pieces = PieceReader::open(path, context.streams.in);
    if (!pieces) {
        return tl::unexpected<Error>(pieces.error());
    }
    CaptureFileParser parser;
    for (ByteView bytes = pieces->next(); !bytes.empty(); bytes = pieces->next()) {
        parser.feed(bytes);
        if (const auto packet = parser.next()) {
            return packet->timeNs;
        }
        if (parser.error()) {
            return failure(MessageId::FileUnreadable, {path, parser.error()->text()});
        }
    }
    return INT64_MAX;
}

// Names do not give the order of rotated files: a ring buffer reuses them, and a shell puts 10 before 2. Pipes cannot
// be read twice, so with one among the files the order stays as given.
Result<std::vector<std::string>> inCaptureOrder(const CommandContext& context, std::vector<std::string> files) {
    const auto isPipe = [](const std::string& path) {
        std::error_code ignored;
        return path == "-" || std::filesystem::is_other(path, ignored);
    };
    if (files.size() == 1 || std::ranges::any_of(files, isPipe)) {
        return files;
    }
    std::map<std::string, std::int64_t> times;
    for (const std::string& path : files) {
        const auto time = firstPacketNs(context, path);
        if (!time) {
            return tl::unexpected<Error>(time.error());
        }
        times[path] = *time;
    }
    std::ranges::stable_sort(files, {}, [&times](const std::string& path) { return times.at(path); });
    return files;
}

// Makes `pieces`, from which `source` reads, continue with another file.
Result<void> continueWith(const CommandContext& context, const std::string& path, PieceReader& pieces,
                          ExchangeSource& source) {
    auto* capture = dynamic_cast<CapturePieces*>(&source);
    if (capture == nullptr) {
        return failure(MessageId::FileUnreadable, {path, "a recording cannot be combined with other files"});
    }
    auto next = PieceReader::open(path, context.streams.in);
    if (!next) {
        return tl::unexpected<Error>(next.error());
    }
    pieces = std::move(*next);
    capture->nextFile();
    return {};
}

int runCapture(const CommandContext& context, const CaptureCommandOptions& options) {
    auto printing = readPrinting(context, options);
    if (!printing) {
        return context.fail(printing.error());
    }
    const auto files = inCaptureOrder(context, options.files);
    if (!files) {
        return context.fail(files.error());
    }
    auto pieces = PieceReader::open(files->front(), context.streams.in);
    if (!pieces) {
        return context.fail(pieces.error());
    }
    const auto source = openSource(context, options, *pieces);
    if (!source) {
        return context.fail(source.error());
    }
    CapturePrinter printer(context, std::move(*printing),
                           isLive(*pieces, options.follow) ? 0 : OrderedWork::workersOfMachine());
    std::size_t index = 0;
    bool isStopped = readAll(*pieces, options.follow && files->size() == 1, **source, printer);
    while (index + 1 < files->size() && !(*source)->error() && !pieces->hasFailed()) {
        if (const auto opened = continueWith(context, (*files)[++index], *pieces, **source); !opened) {
            printer.flush();
            return context.fail(opened.error());
        }
        isStopped = readAll(*pieces, options.follow && index + 1 == files->size(), **source, printer);
    }
    (*source)->finish();
    printer.flush();
    const std::string name = (*files)[index] == "-" ? "standard input" : (*files)[index];
    if (pieces->hasFailed()) {
        return context.fail({MessageId::FileUnreadable, {name, "read error"}, std::nullopt, {}});
    }
    if (isUnknown(**source)) {
        return context.fail({MessageId::FileUnreadable, {name, (*source)->error()->text()}, std::nullopt, {}});
    }
    if ((*source)->statistics().bytes == 0) {
        return context.fail(
            {MessageId::FileUnreadable, {name, "the file is empty or its header is truncated"}, std::nullopt, {}});
    }
    printer.print((*source)->take());
    for (++index; index < files->size(); ++index) {
        context.remark(messageText(MessageId::FileUnreadable, {(*files)[index], "reading stopped in " + name}));
    }
    printer.finish((*source)->statistics());
    return printer.hasError() && !isStopped ? kDataError : kDone;
}

}  // namespace

void addCaptureCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto options = std::make_shared<CaptureCommandOptions>();
    CLI::App* command = app.add_subcommand("capture", "List the Kafka exchanges in a packet capture or recording");
    command->footer(kCaptureFooter);
    command->add_option("FILE", options->files, "pcap or pcapng files, - for standard input, or a recording")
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
    command->add_flag("--follow", options->follow, "Keep reading as the file grows, until Ctrl+C");
    fields->excludes(summary);
    fields->excludes(verbose);
    summary->excludes(verbose);
    command->callback(
        [&context, &action, options] { action = [&context, options] { return runCapture(context, *options); }; });
}

}  // namespace brokerscope
