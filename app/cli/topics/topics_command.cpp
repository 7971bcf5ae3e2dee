#include "app/cli/topics/topics_command.h"

#include "app/cli/streams/text_columns.h"
#include "app/cli/support/waiting_line.h"
#include "app/cli/topics/topic_lookup.h"
#include "core/text/formats/assignment_text.h"
#include "core/value/json_object.h"
#include "core/workbench/topics/log_bounds.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

constexpr const char* kTopicsFooter =
    R"(Without TOPIC, text output has one line per topic. OFFSETS is the sum of log end minus log start, which exceeds the
number of records in compacted and transactional topics. With TOPIC it has one line per partition. JSON is an array:
  {"name":"orders","topicId":"...","internal":false,
   "partitions":[{"partition":0,"leader":1,"replicas":[1,2],"isr":[1,2],"logStart":0,"logEnd":7}]}
What is not known is null. The log end is the high watermark. "topics list" and "topics describe TOPIC..." work too,
unless a topic has that word as its name.

The exit status is 1 if a topic does not exist or a partition has an error, and 3 if a leader does not respond.

Examples:
  bscope --bootstrap 127.0.0.1:9092 topics
  bscope --bootstrap 127.0.0.1:9092 topics orders payments --format json)";

using TopicList = std::vector<const TopicInfo*>;

LogBounds boundsOf(const TopicBounds& all, const TopicInfo& topic, const PartitionInfo& partition) {
    const auto found = all.partitions.find({topic.name, partition.index});
    return found != all.partitions.end() ? found->second : LogBounds();
}

std::optional<std::int64_t> leaderOf(const PartitionInfo& partition) {
    return partition.leader >= 0 ? std::optional<std::int64_t>(partition.leader) : std::nullopt;
}

std::string numberOrDash(std::optional<std::int64_t> number) {
    return number ? std::to_string(*number) : "-";
}

std::string brokerList(const std::vector<std::int32_t>& ids) {
    return fmt::format("{}", fmt::join(ids, ","));
}

void appendTopicJson(std::string& out, const TopicInfo& topic, const TopicBounds& all) {
    JsonObject object(out);
    object.add("name", shownName(topic.name));
    object.addTextOrNull("topicId", topic.id.isZero() ? "" : topic.id.toString());
    object.add("internal", topic.internal);
    object.addKey("partitions");
    JsonArray partitions(out);
    for (const PartitionInfo& partition : topic.partitions) {
        const LogBounds bounds = boundsOf(all, topic, partition);
        partitions.next();
        JsonObject entry(out);
        entry.add("partition", int{partition.index});
        entry.add("leader", leaderOf(partition));
        entry.addJson("replicas", '[' + brokerList(partition.replicas) + ']');
        entry.addJson("isr", '[' + brokerList(partition.inSync) + ']');
        entry.add("logStart", bounds.start);
        entry.add("logEnd", bounds.end);
    }
}

std::string topicsJson(const TopicList& topics, const TopicBounds& bounds) {
    std::string out;
    for (JsonArray array(out); const TopicInfo* topic : topics) {
        array.next();
        appendTopicJson(out, *topic, bounds);
    }
    return out + '\n';
}

std::string topicTable(const TopicList& topics, const TopicBounds& all) {
    TextColumns table({"TOPIC", "PARTITIONS", "REPLICAS", "UNDER-REPLICATED", "OFFSETS"});
    for (const TopicInfo* topic : topics) {
        std::size_t replicas = 0;
        std::size_t underReplicated = 0;
        std::uint64_t offsets = 0;
        bool isKnown = true;
        for (const PartitionInfo& partition : topic->partitions) {
            const LogBounds bounds = boundsOf(all, *topic, partition);
            replicas = std::max(replicas, partition.replicas.size());
            underReplicated += partition.inSync.size() < partition.replicas.size() ? 1 : 0;
            isKnown = isKnown && bounds.start && bounds.end;
            offsets += isKnown ? static_cast<std::uint64_t>(std::max<std::int64_t>(*bounds.end - *bounds.start, 0)) : 0;
        }
        table.add({escapedName(topic->name), std::to_string(topic->partitions.size()), std::to_string(replicas),
                   std::to_string(underReplicated), isKnown ? std::to_string(offsets) : "-"});
    }
    return topics.empty() ? "no topics\n" : table.text();
}

std::string partitionTable(const TopicList& topics, const TopicBounds& all) {
    TextColumns table({"TOPIC", "PARTITION", "LEADER", "REPLICAS", "ISR", "LOG-START", "LOG-END"});
    for (const TopicInfo* topic : topics) {
        for (const PartitionInfo& partition : topic->partitions) {
            const LogBounds bounds = boundsOf(all, *topic, partition);
            table.add({escapedName(topic->name), std::to_string(partition.index), numberOrDash(leaderOf(partition)),
                       brokerList(partition.replicas), brokerList(partition.inSync), numberOrDash(bounds.start),
                       numberOrDash(bounds.end)});
        }
    }
    return topics.empty() ? "" : table.text();
}

// One line for each topic and error code, however many partitions have it.
int reportTopicErrors(const CommandContext& context, const TopicInfo& topic, const TopicBounds& all) {
    std::map<std::int16_t, std::vector<std::int32_t>> byCode;
    for (const PartitionInfo& partition : topic.partitions) {
        const std::int16_t code =
            partition.errorCode != 0 ? partition.errorCode : boundsOf(all, topic, partition).errorCode;
        if (code != 0) {
            byCode[code].push_back(partition.index);
        }
    }
    if (topic.errorCode != 0) {
        byCode.try_emplace(topic.errorCode);
    }
    for (const auto& [code, partitions] : byCode) {
        context.fail(kDataError, fmt::format("topic {}{}: {}", escapedName(topic.name),
                                             partitions.empty() ? "" : ", partition " + partitionRanges(partitions),
                                             context.registry().errorName(code)));
    }
    return byCode.empty() ? kDone : kDataError;
}

int runTopics(const CommandContext& context, std::vector<std::string> names) {
    const auto format = context.format({"text", "json"});
    if (!format) {
        return context.fail(format.error());
    }
    LiveCluster cluster;
    int status = connectWithMetadata(context, cluster);
    if (status != kDone) {
        return status;
    }
    const ClusterSnapshot& snapshot = *cluster.view().snapshot;
    const bool hasAction = !names.empty() && (names.size() == 1 ? names[0] == "list" : names[0] == "describe");
    if (hasAction && snapshot.topic(names[0]) == nullptr) {
        names.erase(names.begin());
    }
    TopicList topics;
    for (const std::string& name : names) {
        const TopicInfo* topic = lookUpTopic(context, snapshot, name);
        if (topic == nullptr) {
            status = kDataError;
        } else if (std::ranges::count(topics, topic) == 0) {
            topics.push_back(topic);
        }
    }
    if (names.empty()) {
        std::ranges::transform(snapshot.topics, std::back_inserter(topics), [](const auto& topic) { return &topic; });
    }
    const TopicBounds bounds =
        whileShowing(context, "reading the offsets", [&] { return readTopicBounds(cluster.workbench(), topics); });
    context.streams.out << (*format == "json" ? topicsJson
                            : names.empty()   ? topicTable
                                              : partitionTable)(topics, bounds)
                        << std::flush;
    for (const TopicInfo* topic : topics) {
        status = std::max(status, reportTopicErrors(context, *topic, bounds));
    }
    for (const auto& [leader, error] : bounds.failedLeaders) {
        status =
            context.fail(kNoAnswer, fmt::format("no offsets from broker {}: {}", leader, cluster.sentenceOf(error)));
    }
    return status;
}

}  // namespace

void addTopicsCommand(CLI::App& app, CommandContext& context, CommandAction& action) {
    auto names = std::make_shared<std::vector<std::string>>();
    CLI::App* command = app.add_subcommand("topics", "List topics with their partitions, leaders and offsets");
    command->footer(kTopicsFooter);
    command->add_option("TOPIC", *names, "Topics to describe (default: list all)");
    command->callback(
        [&context, &action, names] { action = [&context, names] { return runTopics(context, *names); }; });
}

}  // namespace brokerscope
