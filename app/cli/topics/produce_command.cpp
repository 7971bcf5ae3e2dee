#include "app/cli/topics/produce_command.h"

#include "app/cli/live/cluster_options.h"
#include "app/cli/messages/line_reader.h"
#include "app/cli/support/counted.h"
#include "app/cli/topics/fetch_from.h"
#include "app/cli/topics/topic_lookup.h"
#include "core/records/record_json.h"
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
dropped, and an empty line is a record with an empty value. For binary data use --input json.

--input json reads the objects that fetch --format json prints: key, value and header values are base64, and the
timestamp is kept. Their topic, partition and offset are ignored.

JSON output has one object per batch written: {"topic":"orders","partition":0,"baseOffset":7,"count":2}.
A batch is sent again only if it found no leader, so nothing is written twice.

The exit status is 1 if a broker rejects a batch, 2 if a line is invalid, and 3 if there is no response. The lines before
an invalid one are written.

Examples:
  echo hello | bscope --bootstrap 127.0.0.1:9092 produce orders --yes
  bscope --bootstrap 127.0.0.1:9092 produce orders --key-separator : --header source=cli --yes < orders.txt
  bscope -b 127.0.0.1:9092 fetch orders:0 --format json | bscope -b 127.0.0.1:9092 produce copy:0 --input json --yes)";

struct ProduceArguments {
    std::string topic;
    std::optional<std::string> keySeparator;
    std::vector<std::string> headers;
    std::string compression = "none";
    std::string acks = "all";
    std::string input = "text";
};

ByteBuffer bufferOfText(std::string_view text) {
    return {text.begin(), text.end()};
}

Result<NewRecord> recordOfLine(std::string_view line, const ProduceArguments& arguments, const Limits& limits) {
    Result<NewRecord> record;
    if (arguments.input == "json") {
        record = fetchedRecordFromJson(line, limits);
    } else {
        const std::string separator = arguments.keySeparator == "\\t" ? "\t" : arguments.keySeparator.value_or("");
        if (const std::size_t at = line.find(separator); !separator.empty() && at != std::string_view::npos) {
            record->key = bufferOfText(line.substr(0, at));
            line.remove_prefix(at + separator.size());
        }
        record->value = bufferOfText(line);
    }
    for (std::size_t i = 0; record && i < arguments.headers.size(); ++i) {
        const std::string& header = arguments.headers[i];
        const std::size_t equals = header.find('=');
        record->headers.push_back({header.substr(0, equals), std::nullopt});
        if (equals != std::string::npos) {
            record->headers.back().value = bufferOfText(std::string_view(header).substr(equals + 1));
        }
    }
    return record;
}

ProduceOptions produceOptions(const ProduceArguments& arguments, std::optional<std::int32_t> partition) {
    ProduceOptions options{partition};
    while (compressionName(options.compression) != arguments.compression) {
        options.compression = static_cast<CompressionType>(static_cast<int>(options.compression) + 1);
    }
    options.acks = static_cast<std::int16_t>(arguments.acks == "all" ? -1 : std::stoi(arguments.acks));
    return options;
}

// Prints the batch, or why it failed. Returns the exit status that it means.
int reportBatch(const CommandContext& context, const std::string& topic, const ProducedBatch& batch) {
    const std::string subject =
        fmt::format("{}-{}: {}", escapedName(topic), batch.partition, counted(batch.count, "record", "records"));
    if (batch.failure) {
        return context.fail(kNoAnswer, fmt::format("{} not acknowledged: {}", subject, errorLine(*batch.failure)));
    }
    if (batch.errorCode != 0) {
        return context.fail(kDataError,
                            fmt::format("{} rejected: {}{}", subject, context.registry().errorName(batch.errorCode),
                                        batch.errorMessage.empty() ? "" : ": " + escapedName(batch.errorMessage)));
    }
    if (context.global.format == "json") {
        std::string line;
        {
            JsonObject object(line);
            object.add("topic", shownName(topic));
            object.add("partition", int{batch.partition});
            object.add("baseOffset", batch.baseOffset >= 0 ? std::optional(batch.baseOffset) : std::nullopt);
            object.add("count", std::uint64_t{batch.count});
        }
        context.streams.out << line << std::endl;
    }
    return kDone;
}

// Status 2 for an invalid line; the producer reports its own failures.
int produceLines(const CommandContext& context, const ProduceArguments& arguments, TopicProducer& producer) {
    LineReader lines(context.streams.in, context.limits.frame, [&] {
        if (context.streams.in.rdbuf()->in_avail() <= 0) {
            producer.flush();
        }
    });
    std::uint64_t number = 1;
    for (std::string_view line; lines.next(line); ++number) {
        if (lines.isTooLong()) {
            return context.fail(kUsageError,
                                fmt::format("line {}: longer than the limit frame={}", number, context.limits.frame));
        }
        if (arguments.input == "json" && line.find_first_not_of(" \t") == std::string_view::npos) {
            continue;
        }
        auto record = recordOfLine(line, arguments, context.limits);
        if (!record) {
            return context.fail(kUsageError, fmt::format("line {}: {}", number, errorLine(record.error())));
        }
        if (!producer.add(std::move(*record))) {
            context.remark(fmt::format("bscope: stopped before line {}", number));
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
    if (arguments.keySeparator && (arguments.keySeparator->empty() || arguments.input == "json")) {
        return context.fail(kUsageError,
                            "--key-separator needs at least one character, and applies only to --input text");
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
        return context.fail(kDataError,
                            fmt::format("topic {} has no partition {} (partition count: {})", escapedName(topic->name),
                                        target.partition.value_or(0), topic->partitions.size()));
    }
    std::uint64_t written = 0;
    const ProduceOptions options = produceOptions(arguments, target.partition);
    TopicProducer producer(cluster.workbench(), *topic, options, [&](const ProducedBatch& batch) {
        written += batch.isWritten() ? batch.count : 0;
        status = std::max(status, reportBatch(context, topic->name, batch));
    });
    const int inputStatus = produceLines(context, arguments, producer);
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
    command->add_option("--key-separator", arguments->keySeparator, "Text between key and value; \\t is a tab")
        ->type_name("TEXT");
    command
        ->add_option("--header", arguments->headers,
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
    command->add_option("--input", arguments->input, "Input format")
        ->check(CLI::IsMember({"text", "json"}))
        ->type_name("FORMAT")
        ->capture_default_str();
    command->callback(
        [&context, &action, arguments] { action = [&context, arguments] { return runProduce(context, *arguments); }; });
}

}  // namespace brokerscope
