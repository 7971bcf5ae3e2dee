#include "app/cli/offsets/offsets_command.h"

#include "app/cli/offsets/offsets_differences.h"
#include "app/cli/offsets/offsets_findings.h"
#include "app/cli/offsets/offsets_printer.h"
#include "app/cli/offsets/offsets_source.h"
#include "app/cli/offsets/offsets_state.h"
#include "app/cli/support/count_option.h"
#include "app/cli/support/input_files.h"
#include "app/cli/support/option_words.h"
#include "app/cli/support/wildcards.h"
#include "app/cli/topics/fetch_from.h"
#include "core/base/strings/ascii.h"
#include "core/base/strings/nearest_name.h"
#include "core/storage/files/log_folder.h"
#include "core/storage/history/make_topic_state.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr const char* kFooter =
    R"(Prints the records of __consumer_offsets or, with --topic, of another internal topic: __transaction_state,
__share_group_state, __cluster_metadata, __remote_log_metadata. Any other topic is decoded as a mirrored copy of
__consumer_offsets, or as specified by --decode. By default a broker is read from the beginning to the end offset at
startup, including open transactions. --file reads segments, a partition folder, a log directory, a capture or a
recording instead; without --topic, a partition folder's name gives the topic. A topic with no record of a known type is
reported as not internal. Brokers do not serve __cluster_metadata, so it is read from the quorum leader; --bootstrap can
be any node, as long as the controller listener is reachable.

Text output has one line per record (PARTITION:OFFSET, timestamp in epoch milliseconds, subject), followed by its key
and value. JSON has one object per record:
  {"topic":"__consumer_offsets","partition":18,"offset":41,"timestamp":...,"type":"OffsetCommit","typeId":1,
   "group":"payments","about":"offset payments/orders/3","key":{...},"value":{...},"tombstone":false,"deletes":null,
   "transactional":false,"diagnostics":[],"info":"orders-3: 120 → 134"}
"info" says what happened, with the previous value if it was read and no record is missing since. --oneline prints only
PARTITION:OFFSET, the time in UTC, the group ("-" if there is none) and that line.
"deletes" is what a tombstone deletes. A transactional commit is "pending" until the marker of its "producerId". A
marker is an object with "control" and "decides", the number of earlier records that it commits or aborts. A record from
a __cluster_metadata snapshot has the snapshot's end offset as "checkpoint".

--type takes comma-separated record type names or numbers. --filter takes space-separated conditions on the columns
partition, offset, time, type, group, member, about, says, tombstone, control, transactional, producer, faulty, size,
key, value, header and text, and on key and value paths:
  'group:payments key.topic:orders value.offset>100 -(tombstone:true)'

--state replays the records as a loading coordinator does and prints the result: groups with their members, epochs,
assignments and committed offsets, transactional IDs, share partitions, or cluster metadata objects. JSON has one object
for each, with its fields and, under "from", the PARTITION:OFFSET of the record that set each field. Uncertain fields
are listed in "doubtfulFacts" with the records responsible: records that could not be fully decoded, later records that
are missing, or records in a damaged batch. A record that does not decode sets no fields. Records count as missing
if a segment is absent or the log does not start at offset 0, but not if the log cleaner removed them. The number of
records and bytes loaded (as in a broker's log) and any missing records are reported on stderr, with progress on a
terminal.

--at stops after a record (PARTITION:OFFSET) or at a time (@...), where each partition ends before its first record with
a later timestamp. In a __cluster_metadata folder, reading starts from the newest snapshot (.checkpoint) that ends
before that point. A group whose records of that time compaction may have removed is marked as doubtful.

--diagnostics prints the first 20 of each of these types: hangingTransaction (live clusters only: open on the leader but
listed by no coordinator, KIP-664), openTransaction (with the partitions it blocks), pendingOffset, largestGroup,
groupOfOffsetsAlone, offsetOfMissingTopic, backwardCommit, hottestCommitter, recordType (with what compaction would
keep), controlRecords, reset, offsetRemoval (expired, deleted or unknown, by the brokers' offsets.retention.minutes),
compaction (of each partition). Groups take turns in backwardCommit and reset, so that one does not hide another. Rates
are from each partition's last gap in offsets until now or, in files, until its last commit. JSON:
  {"answer":"openTransaction","transactionalId":"tx-1","partitions":["orders-3"],...}

--history prints each record's changes to one object: a group, a transactional ID, a share partition
(GROUP:TOPICID:PARTITION), a topic, or "TOPIC orders" for a topic's configs. --fact selects fields by their --state
names: 'offsets[orders-3]' (which includes the partition's owners as 'owners[orders-3]', and pending transactional
commits as "waiting"), 'members[c-1]', epoch. JSON:
  {"group":"payments","change":"changed","facts":[{"fact":"offsets[orders-3]","before":{...},"after":{...},"from":"18:41",
   "to":"18:57"}],"record":"18:57","timestamp":...,"marker":false,"operation":"offsets committed"}

--diff-broker queries the brokers for the same objects and prints the differences, with exit status 1 if there are any.
Differences are checked twice to rule out concurrent changes. For groups it uses the list and describe APIs and
OffsetFetch. For other topics: ListTransactions, DescribeTransactions, DescribeProducers; DescribeShareGroupOffsets,
ReadShareGroupState and its summary; Metadata, DescribeCluster, DescribeConfigs, ApiVersions, DescribeQuorum,
DescribeClientQuotas, DescribeUserScramCredentials, DescribeAcls. JSON:
  {"group":"g","fact":"offsets[orders-3].offset","log":"42","from":"18:57","broker":"43","source":"OffsetFetch"}

The exit status is 1 if bytes are malformed, records are missing or a response contains an error, 2 if a file cannot be
read, and 3 if a broker cannot be reached within --timeout. Ctrl+C ends --follow with status 0.

Examples:
  bscope --bootstrap 127.0.0.1:9092 offsets --group payments --oneline
  bscope --bootstrap 127.0.0.1:9092 offsets --type OffsetCommit --from @2026-11-30T12:00:00Z --format json
  bscope --bootstrap 127.0.0.1:9092 offsets --topic __transaction_state --follow
  bscope offsets --file /var/lib/kafka/__consumer_offsets-18 --filter 'group:payments key.topic:orders key.partition:3'
  bscope offsets --file /var/lib/kafka --group payments --at @2026-11-30T10:41:00Z
  bscope offsets --file /var/lib/kafka --history payments --fact 'offsets[orders-3]'
  bscope --bootstrap 127.0.0.1:9092 offsets --topic __transaction_state --diagnostics
  bscope --bootstrap 127.0.0.1:9092 offsets --topic __cluster_metadata --diff-broker
  bscope offsets --topic __cluster_metadata --file /var/lib/kafka/__cluster_metadata-0 --state --at 0:4711)";

std::set<std::string> commaSeparated(std::string_view list) {
    std::set<std::string> words;
    while (!list.empty()) {
        const std::string_view word = list.substr(0, list.find(','));
        list.remove_prefix(std::min(list.size(), word.size() + 1));
        words.insert(asciiLowered(word));
    }
    return words;
}

// The internal topic whose definitions are used. Errors: InvalidValue.
Result<std::string> decodedAs(const TopicRecordReader& reader, const OffsetsOptions& options, const std::string& name) {
    if (options.decode != "auto") {
        const InternalTopicFacts* topic = reader.topicByWord(options.decode);
        return topic != nullptr ? Result<std::string>(topic->topic)
                                : failure(MessageId::InvalidValue,
                                          {"--decode", options.decode, "auto or the short name of an internal topic"});
    }
    const InternalTopicFacts* topic = reader.topic(name);
    return topic != nullptr ? topic->topic : std::string(kOffsetsTopic);
}

// Errors: InvalidValue for a type that is neither a number nor called so by any record of the topic.
Result<std::set<std::string>> typesOf(const TopicRecordReader& reader, const InternalTopicFacts& topic,
                                      std::string_view list) {
    constexpr std::int32_t kMostTypes = 256;
    std::vector<std::string> names;
    std::vector<std::string> lower;
    for (std::int32_t type = 0; type < kMostTypes; ++type) {
        if (std::string name = reader.typeName(topic, type); !name.empty()) {
            lower.push_back(asciiLowered(name));
            names.push_back(std::move(name));
        }
    }
    std::set<std::string> types = commaSeparated(list);
    for (const std::string& type : types) {
        const bool isNumber = !type.empty() && std::ranges::all_of(type, [](char c) { return c >= '0' && c <= '9'; });
        if (!isNumber && std::ranges::find(lower, type) == lower.end()) {
            const std::string nearest = nearestName(type, names);
            return failure(MessageId::InvalidValue,
                           {"--type", type,
                            nearest.empty() ? "a record type of the topic" : "a record type; nearest: " + nearest});
        }
    }
    return types;
}

Result<OffsetsPrinting> printingOf(const CommandContext& context, const OffsetsOptions& options,
                                   const std::string& name, bool isJson) {
    const TopicRecordReader reader(context.registry(), context.choice());
    auto topic = decodedAs(reader, options, name);
    if (!topic) {
        return std::unexpected<Error>(topic.error());
    }
    auto types = typesOf(reader, *reader.topic(*topic), options.types);
    if (!types) {
        return std::unexpected<Error>(types.error());
    }
    auto filter = parseRowFilter(options.filter, {&context.registry(), name, *topic, context.limits});
    if (!filter) {
        return std::unexpected<Error>(filter.error());
    }
    return OffsetsPrinting{name,
                           std::move(*topic),
                           isJson,
                           {options.groups.begin(), options.groups.end()},
                           std::move(*types),
                           std::move(*filter),
                           options.most,
                           options.decode == "auto" && reader.topic(name) == nullptr,
                           options.oneline};
}

int printRecords(const CommandContext& context, OffsetsSource& source, const OffsetsPrinting& printing) {
    if (const int status = source.open(false); status != kDone) {
        return status;
    }
    OffsetsPrinter printer(context, printing, source.topicNames());
    int status = source.read([&printer](const TopicEntry& entry) { return printer.print(entry); },
                             [&printer] { printer.flush(); });
    printer.finish();
    if (status <= kDataError) {
        status = std::max(status, printer.reportFilter());
    }
    if (!printer.hasPrinted()) {
        source.suggestGroups(printing.groups);
    }
    return std::max(status, printer.status());
}

int printState(const CommandContext& context, const OffsetsOptions& options, OffsetsSource& source,
               const StatePrinting& printing) {
    if (const int status = source.open(options.diffBroker); status != kDone) {
        return status;
    }
    const auto read = [&](OffsetsState& state) {
        const int status = source.readState(printing.moment, StateBeginning::NewestSnapshot,
                                            [&state](const TopicEntry& entry) { return state.take(entry); });
        state.finish();
        return status;
    };
    if (options.diffBroker) {
        return OffsetsDifferences(context, source.cluster(), printing).run(read);
    }
    if (options.answers) {
        return printAnswers(context, source, printing);
    }
    if (!options.history.empty()) {
        return printHistory(context, source, printing, options.history, options.facts);
    }
    OffsetsState state(context, printing);
    const int status = read(state);
    if (!state.print(source.topicNames())) {
        source.suggestGroups(printing.groups);
    }
    state.tellCounts();
    return std::max(status, state.status());
}

// The sentence about options that do not go together; empty: none.
std::string misuse(const OffsetsOptions& options) {
    if (!options.files.empty() && (options.follow || options.from != "beginning")) {
        return "--from and --follow cannot be used with --file";
    }
    if (options.isOfState() && (options.follow || options.from != "beginning" || options.most ||
                                !options.types.empty() || !options.filter.empty())) {
        return "state is built from all records: --from, --follow, --max, --type and --filter apply only to record "
               "listings";
    }
    if (options.diffBroker && !options.at.empty()) {
        return "--diff-broker compares the current state: --at applies only to --state, --diagnostics and --history";
    }
    if (int{options.diffBroker} + int{options.answers} + int{!options.history.empty()} > 1) {
        return "--diff-broker, --diagnostics and --history are mutually exclusive";
    }
    if (!options.facts.empty() && options.history.empty()) {
        return "--fact requires --history";
    }
    return {};
}

// Whose partition the folder is, or the one that the segment is in. Many a folder is called as a partition's is.
std::optional<PartitionName> partitionOf(const std::string& path, const Limits& limits) {
    std::error_code code;
    const std::filesystem::path canonical = std::filesystem::weakly_canonical(path, code);
    const std::filesystem::path whole = code ? std::filesystem::path(path) : canonical;
    if (const InputInfo info = inspectInput(path, limits).value_or(InputInfo()); info.isFolder) {
        const auto folder = readLogFolder(info.isUnpacked ? path : whole.string(), limits);
        return folder && folder->partitions.empty() ? folder->partition : std::nullopt;
    }
    const bool isSegment = readLogFileName(whole.filename().string()).offset.has_value();
    return isSegment ? readPartitionName(whole.parent_path().filename().string()) : std::nullopt;
}

// The folder of a partition names its topic.
std::string topicOf(const OffsetsOptions& options, const Limits& limits) {
    std::set<std::string> topics;
    if (!options.isTopicGiven) {
        for (const std::string& path : options.files) {
            const auto partition = partitionOf(path, limits);
            topics.insert(partition ? partition->topic : options.topic);
        }
    }
    return topics.size() == 1 ? *topics.begin() : options.topic;
}

int run(const CommandContext& context, OffsetsOptions options) {
    const auto format = context.format({"text", "json"});
    if (!format) {
        return context.fail(format.error());
    }
    if (const std::string sentence = misuse(options); !sentence.empty()) {
        return context.fail(kUsageError, sentence);
    }
    if (options.oneline && (options.isOfState() || *format == "json")) {
        return context.fail(kUsageError, "--oneline applies only to record listings in text format");
    }
    PipeCopies copies(context);
    auto files = copies.replacePipes(options.files);
    if (!files) {
        return context.fail(files.error());
    }
    options.files = std::move(*files);
    FetchOptions fetch;
    if (const auto read = readFetchTopic(topicOf(options, context.limits), fetch); !read) {
        return context.fail(read.error());
    }
    if (const auto read = readFetchFrom(options.from, fetch); !read) {
        return context.fail(read.error());
    }
    fetch.follow = options.follow;
    auto printing = printingOf(context, options, fetch.topic, *format == "json");
    if (!printing) {
        return context.fail(printing.error());
    }
    const std::optional<std::int32_t> partition = fetch.partition;
    OffsetsSource source(context, options, std::move(fetch));
    if (!options.isOfState()) {
        return printRecords(context, source, *printing);
    }
    StatePrinting wanted{printing->topic,    printing->decodedAs, printing->isJson, printing->groups, {},
                         printing->isGuessed};
    const TopicRecordReader reader(context.registry(), context.choice());
    if (makeTopicState(reader, *reader.topic(wanted.decodedAs), 0) == nullptr) {
        return context.fail(kUsageError,
                            fmt::format("state cannot be rebuilt from the records of {}", wanted.decodedAs));
    }
    if (!options.at.empty()) {
        const auto moment = readStateMoment(options.at);
        if (!moment) {
            return context.fail(moment.error());
        }
        wanted.moment = *moment;
        if (partition && moment->partition && *partition != *moment->partition) {
            return context.fail(kUsageError,
                                fmt::format("--topic specifies partition {}, but --at specifies partition {}",
                                            *partition, *moment->partition));
        }
    }
    return printState(context, options, source, wanted);
}

}  // namespace

void addOffsetsCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto options = std::make_shared<OffsetsOptions>();
    CLI::App* command = app.add_subcommand("offsets", "Read __consumer_offsets and the other internal topics");
    command->footer(kFooter);
    command->add_option("--topic", options->topic, "Topic, or TOPIC:PARTITION for one partition")
        ->type_name("TOPIC")
        ->capture_default_str();
    command->add_option("--file", options->files, "Read segments, folders, captures or recordings instead of a broker")
        ->type_name("FILE");
    command->add_option("--group", options->groups, "Show only this group's records (repeatable)")->type_name("GROUP");
    command->add_option("--type", options->types, "Record types, by name or number")->type_name("TYPE,...");
    command->add_option("--filter", options->filter, "Show only records that match the filter")->type_name("FILTER");
    command
        ->add_option("--decode", options->decode,
                     "Decode as this internal topic: auto, offsets, transactions, share ...")
        ->type_name("TOPIC")
        ->capture_default_str();
    command
        ->add_option("--from", options->from,
                     "Start position: earliest (beginning), latest (end), OFFSET or @TIMESTAMP")
        ->type_name("WHERE")
        ->capture_default_str();
    command->add_option("-n,--max", options->most, "Max number of records to print")->check(checkCount)->type_name("N");
    command->add_flag("--oneline", options->oneline,
                      "Print one line per record: position, time, group and what happened");
    command->add_flag("--state", options->state, "Print the state rebuilt from the records instead of the records");
    command->add_option("--at", options->at, "Print the state after this record, or at this time")
        ->type_name("PARTITION:OFFSET|@TIME");
    command->add_flag("--diff-broker", options->diffBroker, "Compare the rebuilt state with what the brokers report");
    command->add_flag("--diagnostics,--answers", options->answers,
                      "Print diagnostics: open transactions, groups without members ...");
    command
        ->add_option("--history", options->history, "Print the change history of a group, transactional ID, topic ...")
        ->type_name("OBJECT");
    command
        ->add_option("--field,--fact", options->facts,
                     "With --history: only this field, as named by --state (repeatable)")
        ->type_name("NAME");
    command->add_flag("-f,--follow", options->follow, "Keep printing new records until Ctrl+C");
    suggestWords(command->get_option("--from"), {"earliest", "latest"});
    command->callback([&context, &action, options, command] {
        expandWildcards(options->files);
        options->isTopicGiven = command->count("--topic") > 0;
        action = [&context, options] { return run(context, *options); };
    });
}

}  // namespace brokerscope
