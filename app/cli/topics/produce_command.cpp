#include "app/cli/topics/produce_command.h"

#include "app/cli/live/cluster_options.h"
#include "app/cli/streams/interruption.h"
#include "app/cli/support/payload_session.h"
#include "app/cli/topics/fetch_from.h"
#include "app/cli/topics/produce_input.h"
#include "app/cli/topics/produce_report.h"
#include "app/cli/topics/topic_lookup.h"
#include "core/base/strings/ascii.h"
#include "core/base/strings/counted.h"
#include "core/base/strings/parse_integer.h"
#include "core/base/strings/text_conversion.h"
#include "core/text/diagnostic_json.h"
#include "core/text/formats/assignment_text.h"
#include "core/workbench/connecting/partitioner_setting.h"
#include "core/workbench/produce/topic_producer.h"

#include <CLI/CLI.hpp>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

constexpr const char* kProduceFooter =
    R"(Writes one record per line of standard input. It needs confirmation on a terminal, and --yes elsewhere. The topic must
exist. Keys are placed by --partitioner, else by the configuration's partitioner or partitioner.class, else by the
default of the client that the configuration is written for: librdkafka's, or otherwise Java's. If the configuration's
partitioner is unknown, a record with a key needs --partitioner or a partition. Records without a key change
partition with each batch, among those that have a leader. A line without the --key-separator has no key. A carriage
return at the end of a line is dropped, and an empty line is a record with an empty value. A byte order mark is removed,
and UTF-16 that has one is converted to UTF-8.

--input json reads the objects that fetch --format json prints: key, value and header values are base64, and the
timestamp is kept. Their topic and offset are ignored, and so is the partition without --keep-partitions. Aborted
records and transaction markers are skipped and counted; a record of a pending transaction is refused.
--input json-base64 also takes such objects without an offset.
--input json-text reads {"key":"k","value":"paid","headers":{"h":"v"}}: each is text, null or {"base64":"AAE="}.
A timestamp is in epoch milliseconds or ISO 8601. One in seconds is refused, unless the line has an offset.

--value-as and --key-as encode JSON with an existing schema: id:N, or latest for the subject TOPIC-value or TOPIC-key,
in Confluent's framing; FILE.avsc and FILE.proto without a prefix. :MESSAGE selects a Protobuf message. No schema is
registered.

Writes are idempotent, and transient failures are retried for --timeout. Where --acks, ACLs or the broker rule out
idempotence, a batch without a response is not sent again, and each possible duplicate is reported. So is a resent batch
whose timestamps are so old that the broker may have forgotten the producer. A batch that is too large for the topic is
split.

JSON output has one object per batch written: {"topic":"orders","partition":0,"baseOffset":7,"count":2}, with
"possibleDuplicate":true after such a report.

The exit status is 1 if a broker rejects a batch, or if records may be duplicated or lost with --acks all. It is 2 if a
line is invalid, and 3 if there is no response. The lines before an invalid one are written. The last message counts the
records that were written, may have been written, and were not, also after Ctrl+C or SIGTERM.

Examples:
  echo hello | bscope --bootstrap 127.0.0.1:9092 produce orders --yes
  bscope --bootstrap 127.0.0.1:9092 produce orders --key-separator : --header source=cli --yes < orders.txt
  bscope -b 127.0.0.1:9092 fetch orders --format json |
    bscope -b 127.0.0.1:9092 produce copy --input json --keep-partitions --yes)";

struct ProduceArguments {
    std::string topic;
    ProduceInputOptions input;
    std::string compression = "none";
    std::string acks = "all";
    std::string partitioner;  // empty: the configuration's
    bool keepsPartitions = false;
    bool isDryRun = false;
};

Result<std::uint32_t> producerSetting(const ClientConfig& config, const char* key, std::uint32_t fallback) {
    const std::string text = config.text(key, std::to_string(fallback));
    if (const auto number = parseInteger<std::uint32_t>(trimmed(text))) {
        return *number;
    }
    return failure(MessageId::InvalidValue, {key, text, "an integer of 0 or more"});
}

Result<ProduceOptions> produceOptions(const CommandContext& context, const ProduceArguments& arguments,
                                      std::optional<std::int32_t> partition) {
    ProduceOptions options{partition};
    const ClientConfig config = context.clientConfig.value_or(ClientConfig());
    const auto maxAgeMs = producerSetting(config, "metadata.max.age.ms", options.metadataMaxAge.count());
    const auto maxBytes = producerSetting(config, "max.request.size", options.maxRequestBytes);
    if (!maxAgeMs) {
        return std::unexpected(maxAgeMs.error());
    }
    if (!maxBytes) {
        return std::unexpected(maxBytes.error());
    }
    options.metadataMaxAge = std::chrono::milliseconds(*maxAgeMs);
    options.maxRequestBytes = *maxBytes;
    options.partitioner = partitionerSetting(config);
    while (compressionName(options.compression) != arguments.compression) {
        options.compression = static_cast<CompressionType>(static_cast<int>(options.compression) + 1);
    }
    options.acks = parseInteger<std::int16_t>(arguments.acks).value_or(-1);  // -1 is "all"
    for (const PartitionerInfo& info : kPartitioners) {
        if (equalIgnoringCase(arguments.partitioner, info.client) || arguments.partitioner == info.hash) {
            options.partitioner = {info.partitioner};
        }
    }
    return options;
}

std::string missingPartition(const std::string& topic, std::int32_t partition, std::size_t count) {
    return fmt::format("topic {} has no partition {} (partition count: {})", escapedName(topic), partition, count);
}

// Why the line cannot be written; empty: it can.
std::string problemOfLine(const Result<RecordLine*>& read, const ProduceArguments& arguments,
                          const ProduceOptions& options, TopicProducer& producer) {
    if (!read) {
        return errorLine(read.error());
    }
    const RecordLine* line = *read;
    if (line->record.key && !options.partitioner.known && !options.partition && !arguments.keepsPartitions) {
        return fmt::format("the partition of a key cannot be computed for {}. Pass --partitioner, TOPIC:PARTITION or "
                           "--keep-partitions",
                           escapedName(options.partitioner.setting));
    }
    if (!arguments.keepsPartitions) {
        return line->partition && arguments.input.format == "json-text" ? "\"partition\" needs --keep-partitions"
                                                                        : std::string();
    }
    if (!line->partition) {
        return "--keep-partitions needs a \"partition\" of 0 or more";
    }
    if (!producer.hasPartition(*line->partition)) {
        return missingPartition(arguments.topic, *line->partition, producer.partitionCount());
    }
    return {};
}

bool isKeyMoved(const RecordLine& line, const PartitionerChoice& partitioner, std::int32_t partitionCount) {
    return line.partition && line.record.key &&
           partitioner.partitionOf(line.record.key, partitionCount) != line.partition;
}

Result<ProduceInputOptions> withEncoders(const CommandContext& context, const ProduceArguments& arguments,
                                         const TopicInfo& topic) {
    ProduceInputOptions reading = arguments.input;
    const PayloadSettings& payloads = *context.payloads->settings();
    for (const RecordSide side : kRecordSides) {
        if (const PayloadChoice& choice = payloads.defaults[static_cast<std::size_t>(side)];
            choice != PayloadChoice()) {
            const auto encoder = PayloadEncoder::create(*payloads.schemas, choice, topic.name, side, context.limits);
            if (!encoder) {
                return failure(MessageId::Other, {fmt::format("--{}-as: {}", sideName(side), encoder.error().text())});
            }
            reading.encoders[side] = *encoder;
        }
    }
    return reading;
}

// Prints how many records each partition would get. Status 2 for an invalid line.
int previewLines(const CommandContext& context, const ProduceArguments& arguments, const ProduceInputOptions& reading,
                 const std::string& topic, const ProduceOptions& options, TopicProducer& producer) {
    constexpr std::int32_t kAnyPartition = -1;
    std::map<std::int32_t, std::uint64_t> counts;
    ProduceInput input(context, reading, [] {});
    for (auto next = input.next(); !next || *next != nullptr; next = input.next()) {
        if (const std::string problem = problemOfLine(next, arguments, options, producer); !problem.empty()) {
            return context.fail(kUsageError, fmt::format("line {}: {}", input.lineNumber(), problem));
        }
        const RecordLine& line = **next;
        const auto byKey = options.partitioner.partitionOf(line.record.key, producer.partitionCount());
        ++counts[(arguments.keepsPartitions ? line.partition : options.partition)
                     .value_or(byKey.value_or(kAnyPartition))];
    }
    for (const auto& [partition, count] : counts) {
        const bool isAny = partition == kAnyPartition;
        if (context.global.format == "json") {
            const auto number = isAny ? nlohmann::ordered_json() : nlohmann::ordered_json(partition);
            context.line(nlohmann::ordered_json{{"topic", topic}, {"partition", number}, {"count", count}}.dump(
                -1, ' ', true, nlohmann::json::error_handler_t::replace));
        } else {
            context.line(fmt::format("{}{}: {}", escapedName(topic),
                                     isAny ? ", any partition" : fmt::format("-{}", partition),
                                     counted(count, "record")));
        }
    }
    const std::string skipped = input.skippedText();
    context.remark("bscope: dry run: nothing was written" + (skipped.empty() ? "" : "; " + skipped));
    return kDone;
}

// Status 2 for an invalid line; the producer reports its own failures.
int produceLines(const CommandContext& context, const ProduceArguments& arguments, ProduceInput& input,
                 const ProduceOptions& options, TopicProducer& producer, ProduceReport& report) {
    bool warnsOfMovedKey = !arguments.keepsPartitions && !options.partition;
    for (;;) {
        const auto next = input.next();
        // The line may be cut short: the program that wrote it was probably interrupted too.
        if (options.cancel.isCancelled()) {
            report.stopBefore(input.lineNumber());
            break;
        }
        if (next && *next == nullptr) {
            break;
        }
        if (const std::string problem = problemOfLine(next, arguments, options, producer); !problem.empty()) {
            report.stopBefore(input.lineNumber());
            return context.fail(kUsageError, fmt::format("line {}: {}", input.lineNumber(), problem));
        }
        RecordLine& line = **next;
        if (warnsOfMovedKey && isKeyMoved(line, options.partitioner, producer.partitionCount())) {
            warnsOfMovedKey = false;
            input.warn("this key moves to another partition. Pass --keep-partitions to prevent that");
        }
        if (!producer.add(std::move(line.record), arguments.keepsPartitions ? line.partition : std::nullopt,
                          input.lineNumber())) {
            report.stopBefore(input.lineNumber());
            break;
        }
    }
    return kDone;
}

int produceToTopic(const CommandContext& context, const ProduceArguments& arguments, const FetchOptions& target,
                   ProduceOptions options) {
    const std::string nothingWritten = "wrote 0 records to " + escapedName(target.topic);
    WriteInterruption interruption(nothingWritten);
    LiveCluster cluster({100, 16 * 1024 * 1024});
    const int status = connectWithMetadata(context, cluster);
    const TopicInfo* topic = status == kDone ? lookUpTopic(context, *cluster.view().snapshot, target.topic) : nullptr;
    if (topic == nullptr) {
        return context.fail(std::max<int>(status, kDataError), nothingWritten);
    }
    if (const std::int32_t partition = target.partition.value_or(0); partition >= std::ssize(topic->partitions)) {
        return context.fail(kDataError, missingPartition(topic->name, partition, topic->partitions.size()));
    }
    context.payloads->useCluster(cluster.workbench(), cluster.view().snapshot.get());
    options.versions = cluster.view().versions;
    options.cancel = interruption.token();
    ProduceReport report(context, topic->name, options.acks);
    TopicProducer producer(cluster.workbench(), *topic, options,
                           [&report](const ProducedBatch& batch) { report.add(batch); });
    producer.setThrottleHandler(std::bind_front(&ProduceReport::addThrottle, &report));
    const auto reading = withEncoders(context, arguments, *topic);
    if (!reading) {
        return context.fail(context.fail(reading.error()), nothingWritten);
    }
    if (arguments.isDryRun) {
        return previewLines(context, arguments, *reading, topic->name, options, producer);
    }
    interruption.defer();
    ProduceInput input(context, *reading,
                       [&] { producer.flushUntil([&context] { return hasInput(context.streams.in); }); });
    const int inputStatus = produceLines(context, arguments, input, options, producer, report);
    report.setSkipped(input.skippedText());
    producer.flush();
    return std::max(report.finish(options.cancel.isCancelled()), inputStatus);
}

int runProduce(const CommandContext& context, const ProduceArguments& arguments) {
    FetchOptions target;
    if (const auto read = context.format({"text", "json"}).and_then([&](const auto&) {
            return readFetchTopic(arguments.topic, target);
        });
        !read) {
        return context.fail(read.error());
    }
    const ProduceInputOptions& input = arguments.input;
    if (arguments.keepsPartitions && (input.format == "text" || target.partition)) {
        return context.fail(kUsageError, "--keep-partitions needs JSON input, and a topic without :PARTITION");
    }
    if (input.keySeparator && (input.keySeparator->empty() || input.format != "text")) {
        return context.fail(kUsageError,
                            "--key-separator needs at least one character, and applies only to --input text");
    }
    if (context.payloads->hasLocation() && context.payloads->settings()->defaults == PayloadChoices()) {
        return context.fail(kUsageError, "--schema-registry needs --value-as or --key-as, such as --value-as latest");
    }
    const auto options = produceOptions(context, arguments, target.partition);
    if (!options) {
        return context.fail(options.error());
    }
    const std::string change = "produce writes records to " + escapedName(target.topic);
    if (context.connection.readOnly && !arguments.isDryRun) {
        return context.fail(kUsageError, change + ": refused in read-only mode");
    }
    if (!arguments.isDryRun && !mayChangeCluster(context, change)) {
        return kUsageError;
    }
    return produceToTopic(context, arguments, target, *options);
}

}  // namespace

void addProduceCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto arguments = std::make_shared<ProduceArguments>();
    CLI::App* command = app.add_subcommand("produce", "Write the lines of standard input to a topic");
    command->footer(kProduceFooter);
    command->add_option("TOPIC", arguments->topic, "Topic, or TOPIC:PARTITION for one partition")->required();
    command->add_option("-K,--key-separator", arguments->input.keySeparator, "Text between key and value; \\t is a tab")
        ->type_name("TEXT");
    command
        ->add_option("-H,--header", arguments->input.headers,
                     "Add this header to every record; KEY alone has a null value (repeatable)")
        ->type_name("KEY=VALUE")
        ->allow_extra_args(false);
    command->add_option("-z,--compression", arguments->compression, "Compression codec")
        ->check(CLI::IsMember({"none", "gzip", "snappy", "lz4", "zstd"}))
        ->type_name("CODEC")
        ->capture_default_str();
    command
        ->add_option(
            "--partitioner", arguments->partitioner,
            "Place keys as this client does, or by this hash; overrides the configuration's partitioner or client")
        ->check(CLI::IsMember({"java", "librdkafka", "sarama", "murmur2", "crc32", "fnv1a"}))
        ->type_name("NAME")
        ->default_str("java");
    command->add_option("--acks", arguments->acks, "Acknowledgements to wait for")
        ->check(CLI::IsMember({"all", "-1", "0", "1"}))
        ->type_name("ACKS")
        ->capture_default_str();
    command->add_option("--input", arguments->input.format, "Input format")
        ->check(CLI::IsMember({"text", "json", "json-text", "json-base64"}))
        ->type_name("FORMAT")
        ->capture_default_str();
    command->add_flag("--keep-partitions", arguments->keepsPartitions, "Write each JSON record to its \"partition\"");
    command->add_flag("--dry-run", arguments->isDryRun,
                      "Check the lines, print how many each partition would get, and write nothing");
    context.payloads->addOptions(*command);
    command->callback(
        [&context, &action, arguments] { action = [&context, arguments] { return runProduce(context, *arguments); }; });
}

}  // namespace brokerscope
