#include "app/cli/topics/fetch_command.h"

#include "app/cli/support/count_option.h"
#include "app/cli/support/option_words.h"
#include "app/cli/support/payload_session.h"
#include "app/cli/topics/fetch_from.h"
#include "app/cli/topics/fetch_printer.h"
#include "app/cli/topics/topic_reading.h"
#include "core/storage/files/topic_of_file.h"
#include "core/workbench/connecting/isolation_setting.h"
#include "core/workbench/sources/cluster_topic_source.h"
#include "core/workbench/sources/narrowed_source.h"

#include <CLI/CLI.hpp>

namespace brokerscope {
namespace {

constexpr const char* kFetchFooter =
    R"(Fetches the records of a topic, or of one partition, from the leaders. By default it reads from the beginning to the end
offset at startup. --from takes beginning, end, an offset, or @ and a time: epoch milliseconds, or a time such as
2026-11-30T12:00:00Z (UTC if it has no zone). Reading starts at the first record at or after that time.
--from -N starts N offsets before the end of each partition; transaction markers and compacted records count.

--until ends each partition before an offset, or before the first record that it reads at or after @TIME, even if
earlier timestamps follow. With --follow, the command ends when every partition has reached that position.

--latest reads to the end, and then prints the last committed record of each key, partition by partition. It leaves out
a key whose last record is a tombstone, and records without a key. --filter and --max apply to the result. Memory is
limited by --limit state (2 GiB); beyond that nothing is printed, and the exit status is 2.

Text output has one record per line: PARTITION:OFFSET, timestamp in epoch milliseconds, key, value, headers. On a terminal
the time is ISO 8601, and JSON values are printed as they are. --json prints one object per record, with key and value in
base64. --value-as json or text adds the readable value as valuePayload.decoded:
  {"topic":"orders","partition":0,"offset":7,"timestamp":...,"key":"<base64>","value":"<base64>","headers":[],"sequence":-1}
Records are in order within a partition; partitions are interleaved. Records of internal topics are decoded as in dump
(--decode). Control records (transaction markers) are never printed. __cluster_metadata is read from the quorum leader,
whose controller listener must be reachable.

--print takes kcat's tokens: %t topic, %p partition, %o offset, %T timestamp, %k key, %s value, %K and %S their sizes,
%h headers, \n and \t. It prints the bytes as they are; only on a terminal are control characters escaped.

Avro, Protobuf and JSON Schema payloads are decoded with the schemas of --schema-registry, of schema.registry.url, or of
the topic _schemas. Text has them on a line below their record; JSON has "keyPayload" and "valuePayload". In --print
they are %{key}, %{value} and %{value.PATH}, and in --filter key.PATH and value.PATH.

Only committed records are printed, unless --isolation or the configuration's isolation.level is read_uncommitted, which
is also the default for internal topics. Standard error counts the aborted records, and gives the last stable offset if
an open transaction ended the reading. With read_uncommitted, JSON has "transaction":"aborted" for an aborted record,
and "transaction":"pending" if its marker was not read.

The exit status is 1 if a response contains an error (unknown topic, offset out of range), bytes are malformed, or
retention removed records before they were read. It is 3 if a broker cannot be reached within --timeout. Ctrl+C ends
--follow with status 0. --follow waits for partitions whose leader is unavailable and continues at the new leader;
records removed by an unclean election or by retention are reported on stderr.

Examples:
  bscope --bootstrap 127.0.0.1:9092 fetch orders
  bscope --bootstrap 127.0.0.1:9092 fetch orders:0 --from 1200 --max 10
  bscope --bootstrap 127.0.0.1:9092 fetch orders --filter value.status:FAILED --print '%o %{value.id}\n'
  bscope --bootstrap 127.0.0.1:9092 fetch orders --from -5 --print '%p:%o %k %s\n'
  bscope --bootstrap 127.0.0.1:9092 fetch orders --from @2026-11-30T12:00:00Z --format json
  bscope --bootstrap 127.0.0.1:9092 fetch orders:0 --from 1200 --until 1300
  bscope --bootstrap 127.0.0.1:9092 fetch customers --latest --until @2026-11-30T12:00:00Z
  bscope --bootstrap 127.0.0.1:9092 fetch orders --json --value-as json | jq .valuePayload.decoded
  bscope --bootstrap 127.0.0.1:9092 fetch orders --from end --follow --isolation read_uncommitted
  bscope --bootstrap 127.0.0.1:9092 fetch __consumer_offsets --decode offsets)";

// Answers are read once: those that failed are looked at, and no others.
constexpr ExchangeStoreLimits kKept{1000, 16 * 1024 * 1024};

struct FetchCommandOptions {
    std::string topic;
    std::string from = "beginning";
    std::optional<std::string> until;
    bool isLatest = false;
    std::optional<std::string> isolation;
    std::optional<std::uint64_t> most;
    std::optional<std::string> print;
    bool follow = false;
    std::string filter;
    DecodeOption decode;
};

Result<FetchOptions> readFetchOptions(const FetchCommandOptions& options) {
    FetchOptions fetch;
    if (const auto read = readFetchTopic(options.topic, fetch); !read) {
        return std::unexpected<Error>(read.error());
    }
    if (const auto read = readFetchFromOrTail(options.from, fetch); !read) {
        return std::unexpected<Error>(read.error());
    }
    if (options.isLatest && options.follow) {
        return failure(MessageId::Other, {"--latest cannot be used with --follow: it needs the end of the records"});
    }
    if (options.isLatest && fetch.from == FetchFrom::End) {
        return failure(MessageId::Other, {"--latest cannot be used with --from end: no record would be read"});
    }
    fetch.follow = options.follow;
    return fetch;
}

Result<ReadingEnd> readEnd(const FetchCommandOptions& options, FetchOptions& fetch) {
    if (!options.until) {
        return ReadingEnd();
    }
    return readFetchUntil(*options.until, fetch).transform([&fetch](ReadingEnd end) {
        fetch.endOffset = end.offset();
        fetch.follow = fetch.follow && end.isSet();  // --until latest
        return end;
    });
}

// Nothing: neither the option nor the configuration has one. An invalid configuration is reported when connecting.
Result<std::optional<IsolationLevel>> requestedIsolation(const CommandContext& context,
                                                         const FetchCommandOptions& options) {
    if (options.isolation) {
        return options.isolation == "read_committed" ? IsolationLevel::ReadCommitted : IsolationLevel::ReadUncommitted;
    }
    if (!context.clientConfig || context.clientConfig->find("isolation.level") == nullptr) {
        return std::nullopt;
    }
    return isolationSetting(*context.clientConfig).transform([](IsolationLevel level) { return std::optional(level); });
}

int reportOmitted(const CommandContext& context, const TopicSource& source) {
    TopicReadingStatus status;
    source.tell(status);
    if (const std::string omitted = status.latest ? omittedRecordsText(*status.latest) : "";
        !omitted.empty() && !status.problem) {
        context.remark("not shown: " + omitted);
    }
    for (const std::string& caveat : status.caveats) {
        context.fail(kDone, "warning: " + caveat);
    }
    if (status.latest && status.latest->isCompacted) {
        return kDataError;
    }
    return kDone;
}

int printTopic(const CommandContext& context, LiveCluster& cluster, const FetchOptions& fetch, TopicSource& source,
               FetchPrinter& printer) {
    int status = kDone;
    bool hasNotedSnapshot = fetch.from != FetchFrom::Beginning;
    const auto take = [&](const TopicChunk& chunk) {
        // The records of a snapshot have no offsets in the log, so they are left out.
        if (chunk.place.checkpoint >= 0) {
            if (!std::exchange(hasNotedSnapshot, true)) {
                context.remark(fmt::format("bscope: the log starts at offset {}; `bscope offsets --topic {}` also "
                                           "reads the snapshot before it",
                                           chunk.place.checkpoint, kMetadataTopic));
            }
            return true;
        }
        if (fetch.topic == kMetadataTopic && chunk.firstOffset > chunk.highWatermark) {
            status = context.fail(kDataError, fmt::format("{}-0: OFFSET_OUT_OF_RANGE: the log ends at {}",
                                                          kMetadataTopic, chunk.highWatermark));
            return false;
        }
        return printer.print(chunk);
    };
    const int readStatus = readChunks(context, cluster, fetch, source, take, [&printer] { printer.flush(); });
    printer.finish();
    if (readStatus == kDone || printer.hasRead()) {
        printer.reportFilter();
    }
    const int omittedStatus = reportOmitted(context, source);
    return std::max({readStatus, status, omittedStatus, printer.status()});
}

int runFetch(const CommandContext& context, const FetchCommandOptions& options) {
    const auto format = context.format({"text", "json"});
    if (!format) {
        return context.fail(format.error());
    }
    auto fetch = readFetchOptions(options);
    const auto isolation = requestedIsolation(context, options);
    if (!fetch || !isolation) {
        return context.fail(fetch ? isolation.error() : fetch.error());
    }
    const auto until = readEnd(options, *fetch);
    if (!until) {
        return context.fail(until.error());
    }
    FetchPrinterOptions printing{*format == "json", fetch->isolation, options.most, options.decode};
    if (options.print) {
        auto parsed = RecordFormat::parse(*options.print);
        if (!parsed || printing.isJson) {
            return context.fail(kUsageError,
                                "--print: " + (parsed ? "cannot be used with --format json" : parsed.error().text()));
        }
        printing.format = std::move(*parsed);
    }
    const TopicRecordReader reader(context.registry(), context.choice());
    auto filter = parseRecordFilter(context, options.filter, fetch->topic,
                                    decodedTopicNamed(reader, options.decode, fetch->topic));
    if (!filter) {
        return context.fail(filter.error());
    }
    printing.filter = std::move(*filter);
    printing.warnsOfUnknown = fetch->follow;
    LiveCluster cluster(kKept);
    if (const int status = cluster.connect(context); status != kDone) {
        return status;
    }
    context.payloads->useCluster(cluster.workbench(), cluster.view().snapshot.get());
    fetch->isolation = isolation->value_or(
        defaultFetchIsolation(context.registry(), context.choice(), cluster.view().versions.get(), fetch->topic));
    // The marker of a transaction may lie beyond the end.
    if (fetch->isolation == IsolationLevel::ReadUncommitted && !fetch->follow) {
        fetch->endOffset.reset();
    }
    printing.isolation = fetch->isolation;
    printing.warnsOfTransactions =
        !*isolation && !options.isLatest && fetch->isolation == IsolationLevel::ReadUncommitted;
    FetchPrinter printer(context, std::move(printing));
    const auto source =
        narrowedSource(clusterTopicSource(cluster.workbench(), context.registry(), *fetch, true, context.limits),
                       *until, options.isLatest, context.limits);
    return printTopic(context, cluster, *fetch, *source, printer);
}

}  // namespace

void addFetchCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto options = std::make_shared<FetchCommandOptions>();
    CLI::App* command = app.add_subcommand("fetch", "Fetch the records of a topic from a broker; also called consume");
    command->alias("consume");
    command->footer(kFetchFooter);
    command->add_option("TOPIC", options->topic, "Topic, or TOPIC:PARTITION for one partition")->required();
    command
        ->add_option("--from", options->from,
                     "Start position: earliest (beginning), latest (end), OFFSET, -N or @TIMESTAMP")
        ->type_name("WHERE")
        ->capture_default_str();
    command->add_option("--until", options->until, "End each partition before OFFSET or @TIMESTAMP")
        ->type_name("WHERE");
    command->add_flag("--latest", options->isLatest, "Print only the last record of each key, and no deleted keys");
    command->add_option("-n,-c,--max", options->most, "Max number of records to print")
        ->check(checkCount)
        ->type_name("N");
    command->add_option("--print", options->print, "Print each record in this format, such as '%k %s\\n'")
        ->type_name("FORMAT");
    command->add_flag("-f,--follow", options->follow, "Keep printing new records until Ctrl+C");
    command
        ->add_option("--isolation", options->isolation,
                     "read_committed or read_uncommitted (default: isolation.level, else read_committed)")
        ->check(CLI::IsMember({"read_uncommitted", "read_committed"}))
        ->type_name("LEVEL");
    addDecodeOption(*command, options->decode);
    addRecordFilterOption(*command, options->filter);
    context.payloads->addOptions(*command);
    suggestWords(command->get_option("--from"), {"earliest", "latest"});
    suggestWords(command->get_option("--until"), {"latest"});
    command->callback(
        [&context, &action, options] { action = [&context, options] { return runFetch(context, *options); }; });
}

}  // namespace brokerscope
