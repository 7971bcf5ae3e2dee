#include "app/cli/topics/produce_command.h"

#include "app/cli/live/cluster_options.h"
#include "app/cli/support/counted.h"
#include "app/cli/support/payload_session.h"
#include "app/cli/topics/fetch_from.h"
#include "app/cli/topics/produce_input.h"
#include "app/cli/topics/topic_lookup.h"
#include "core/text/assignment_text.h"
#include "core/text/diagnostic_json.h"
#include "core/text/json_object.h"
#include "core/workbench/topics/topic_producer.h"

#include <CLI/CLI.hpp>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr const char* kProduceFooter =
    R"(Writes one record per line of standard input. It needs confirmation on a terminal, and --yes elsewhere. The topic must
exist. Keys go to the partition that Kafka's default partitioner (murmur2) gives them; records without a key change
partition with each batch. A line without the --key-separator has no key. A carriage return at the end of a line is
dropped, and an empty line is a record with an empty value. A byte order mark is removed, and UTF-16 that has one is
converted to UTF-8.

--input json reads the objects that fetch --format json prints: key, value and header values are base64, and the
timestamp is kept. Their topic and offset are ignored, and so is the partition without --keep-partitions.
--input json-text reads {"key":"k","value":"paid","headers":{"h":"v"}}: each is text, null or {"base64":"AAE="}.

--value-as and --key-as encode JSON with an existing schema: id:N, or latest for the subject TOPIC-value or TOPIC-key,
in Confluent's framing; FILE.avsc and FILE.proto without a prefix. :MESSAGE selects a Protobuf message. No schema is
registered.

Writes are idempotent, and transient failures are retried for --timeout. Where --acks, ACLs or the broker rule out
idempotence, a batch without a response is not sent again, and each possible duplicate is a warning. A batch that is too
large for the topic is split.

JSON output has one object per batch written: {"topic":"orders","partition":0,"baseOffset":7,"count":2}, with
"possibleDuplicate":true after such a warning.

The exit status is 1 if a broker rejects a batch, 2 if a line is invalid, and 3 if there is no response. The lines before
an invalid one are written.

Examples:
  echo hello | bscope --bootstrap 127.0.0.1:9092 produce orders --yes
  bscope --bootstrap 127.0.0.1:9092 produce orders --key-separator : --header source=cli --yes < orders.txt
  bscope -b 127.0.0.1:9092 fetch orders --isolation read_committed --format json |
    bscope -b 127.0.0.1:9092 produce copy --input json --keep-partitions --yes)";

struct ProduceArguments {
    std::string topic;
    ProduceInputOptions input;
    std::string compression = "none";
    std::string acks = "all";
    bool keepsPartitions = false;
};

ProduceOptions produceOptions(const ProduceArguments& arguments, std::optional<std::int32_t> partition) {
    ProduceOptions options{partition};
    while (compressionName(options.compression) != arguments.compression) {
        options.compression = static_cast<CompressionType>(static_cast<int>(options.compression) + 1);
    }
    options.acks = static_cast<std::int16_t>(arguments.acks == "all" ? -1 : std::stoi(arguments.acks));
    return options;
}

std::string placeOfBatch(const ProducedBatch& batch) {
    const std::string lines = batch.count == 1 ? fmt::format("line {}", batch.firstLine)
                                               : fmt::format("from lines {} to {}", batch.firstLine, batch.lastLine);
    return batch.isWritten() && batch.baseOffset >= 0 ? fmt::format("{}, at offset {}", lines, batch.baseOffset)
                                                      : lines;
}

std::string failureOfBatch(const CommandContext& context, const ProducedBatch& batch) {
    std::string text = batch.failure ? "not acknowledged: " + errorLine(*batch.failure)
                                     : "rejected: " + context.registry().errorName(batch.errorCode);
    text += batch.errorMessage.empty() ? "" : ": " + escapedName(batch.errorMessage);
    text.erase(text.find_last_not_of('.') + 1);
    text += "; " + placeOfBatch(batch);
    text += batch.uncertainty.empty() ? "" : fmt::format("; may have been written ({})", batch.uncertainty);
    if (batch.abandoned > 0) {
        text +=
            fmt::format("; {} of this partition not sent", counted(batch.abandoned, "later record", "later records"));
    }
    return text;
}

// Prints the batch, or why it failed. Returns the exit status that it means.
int reportBatch(const CommandContext& context, const std::string& topic, const ProducedBatch& batch) {
    const std::string subject =
        fmt::format("{}-{}: {}", escapedName(topic), batch.partition, counted(batch.count, "record", "records"));
    if (!batch.isWritten()) {
        return context.fail(batch.failure ? kNoAnswer : kDataError, subject + ' ' + failureOfBatch(context, batch));
    }
    if (!batch.uncertainty.empty()) {
        context.fail(kDone, fmt::format("warning: possible duplicate in {} ({}): {}", subject, placeOfBatch(batch),
                                        batch.uncertainty));
    }
    if (context.global.format == "json") {
        std::string line;
        {
            JsonObject object(line);
            object.add("topic", shownName(topic));
            object.add("partition", int{batch.partition});
            object.add("baseOffset", batch.baseOffset >= 0 ? std::optional(batch.baseOffset) : std::nullopt);
            object.add("count", std::uint64_t{batch.count});
            if (!batch.uncertainty.empty()) {
                object.add("possibleDuplicate", true);
            }
        }
        context.streams.out << line << std::endl;
    }
    return kDone;
}

std::string missingPartition(const TopicInfo& topic, std::int32_t partition) {
    return fmt::format("topic {} has no partition {} (partition count: {})", escapedName(topic.name), partition,
                       topic.partitions.size());
}

// Why the line cannot be written; empty: it can.
std::string problemOfLine(const Result<RecordLine*>& read, const ProduceArguments& arguments, const TopicInfo& topic) {
    if (!read) {
        return errorLine(read.error());
    }
    const RecordLine* line = *read;
    if (!arguments.keepsPartitions) {
        return line->partition && arguments.input.format == "json-text" ? "\"partition\" needs --keep-partitions"
                                                                        : std::string();
    }
    if (!line->partition) {
        return "--keep-partitions needs a \"partition\" of 0 or more";
    }
    return *line->partition < std::ssize(topic.partitions) ? "" : missingPartition(topic, *line->partition);
}

bool isKeyMoved(const RecordLine& line, const TopicInfo& topic) {
    return line.partition && line.record.key &&
           partitionOfKey(*line.record.key, static_cast<std::int32_t>(topic.partitions.size())) != *line.partition;
}

// Status 2 for an invalid line; the producer reports its own failures.
int produceLines(const CommandContext& context, const ProduceArguments& arguments, const TopicInfo& topic,
                 const ProduceOptions& options, TopicProducer& producer) {
    ProduceInputOptions reading = arguments.input;
    const PayloadSettings& payloads = *context.payloads->settings();
    for (const RecordSide side : kRecordSides) {
        if (const PayloadChoice& choice = payloads.defaults[static_cast<std::size_t>(side)];
            choice != PayloadChoice()) {
            const auto encoder = PayloadEncoder::create(*payloads.schemas, choice, topic.name, side, context.limits);
            if (!encoder) {
                return context.fail(kUsageError, fmt::format("--{}-as: {}", sideName(side), encoder.error().text()));
            }
            reading.encoders[side] = *encoder;
        }
    }
    ProduceInput input(context, reading, [&producer] { producer.flush(); });
    bool warnsOfMovedKey = !arguments.keepsPartitions && !options.partition;
    for (;;) {
        const auto next = input.next();
        if (next && *next == nullptr) {
            break;
        }
        if (const std::string problem = problemOfLine(next, arguments, topic); !problem.empty()) {
            return context.fail(kUsageError, fmt::format("line {}: {}", input.lineNumber(), problem));
        }
        RecordLine& line = **next;
        if (warnsOfMovedKey && isKeyMoved(line, topic)) {
            warnsOfMovedKey = false;
            input.warn("this key moves to another partition. Pass --keep-partitions to prevent that");
        }
        if (!producer.addLine(std::move(line.record), arguments.keepsPartitions ? line.partition : std::nullopt,
                              input.lineNumber())) {
            context.remark(fmt::format("bscope: stopped before line {}", input.lineNumber()));
            break;
        }
    }
    return kDone;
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
    const std::string change = "produce writes records to " + escapedName(target.topic);
    if (context.connection.readOnly) {
        return context.fail(kUsageError, change + ": refused in read-only mode");
    }
    if (!mayChangeCluster(context, change)) {
        return kUsageError;
    }
    LiveCluster cluster({100, 16 * 1024 * 1024});
    int status = connectWithMetadata(context, cluster);
    const TopicInfo* topic = status == kDone ? lookUpTopic(context, *cluster.view().snapshot, target.topic) : nullptr;
    if (topic == nullptr) {
        return std::max<int>(status, kDataError);
    }
    if (static_cast<std::size_t>(target.partition.value_or(0)) >= topic->partitions.size()) {
        return context.fail(kDataError, missingPartition(*topic, target.partition.value_or(0)));
    }
    context.payloads->useCluster(cluster.workbench(), cluster.view().snapshot.get());
    std::uint64_t written = 0;
    ProduceOptions options = produceOptions(arguments, target.partition);
    options.versions = cluster.view().versions;
    TopicProducer producer(cluster.workbench(), *topic, options, [&](const ProducedBatch& batch) {
        written += batch.isWritten() ? batch.count : 0;
        status = std::max(status, reportBatch(context, topic->name, batch));
    });
    const int inputStatus = produceLines(context, arguments, *topic, options, producer);
    producer.flush();
    context.remark(fmt::format("{} {} to {}", options.acks == 0 ? "sent" : "wrote",
                               counted(written, "record", "records"), escapedName(topic->name)));
    return std::max(status, inputStatus);
}

}  // namespace

void addProduceCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto arguments = std::make_shared<ProduceArguments>();
    CLI::App* command = app.add_subcommand("produce", "Write the lines of standard input to a topic");
    command->footer(kProduceFooter);
    command->add_option("TOPIC", arguments->topic, "Topic, or TOPIC:PARTITION for one partition")->required();
    command->add_option("--key-separator", arguments->input.keySeparator, "Text between key and value; \\t is a tab")
        ->type_name("TEXT");
    command
        ->add_option("--header", arguments->input.headers,
                     "Add this header to every record; KEY alone has a null value (repeatable)")
        ->type_name("KEY=VALUE")
        ->allow_extra_args(false);
    command->add_option("--compression", arguments->compression, "Compression codec")
        ->check(CLI::IsMember({"none", "gzip", "snappy", "lz4", "zstd"}))
        ->type_name("CODEC")
        ->capture_default_str();
    command->add_option("--acks", arguments->acks, "Acknowledgements to wait for")
        ->check(CLI::IsMember({"all", "-1", "0", "1"}))
        ->type_name("ACKS")
        ->capture_default_str();
    command->add_option("--input", arguments->input.format, "Input format")
        ->check(CLI::IsMember({"text", "json", "json-text"}))
        ->type_name("FORMAT")
        ->capture_default_str();
    command->add_flag("--keep-partitions", arguments->keepsPartitions, "Write each JSON record to its \"partition\"");
    context.payloads->addOptions(*command);
    command->callback(
        [&context, &action, arguments] { action = [&context, arguments] { return runProduce(context, *arguments); }; });
}

}  // namespace brokerscope
