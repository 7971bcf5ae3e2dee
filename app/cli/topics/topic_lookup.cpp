#include "app/cli/topics/topic_lookup.h"

#include "app/cli/support/not_found.h"
#include "core/storage/files/topic_of_file.h"
#include "core/text/formats/assignment_text.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {

int connectWithMetadata(const CommandContext& context, LiveCluster& cluster) {
    if (context.connection.noNegotiation) {
        return context.fail(kUsageError, "this command requires Metadata and cannot be used with --no-negotiation");
    }
    if (const int status = cluster.connect(context); status != kDone) {
        return status;
    }
    const auto& snapshot = cluster.view().snapshot;
    return snapshot != nullptr && !snapshot->fromController
               ? kDone
               : context.fail(kNoAnswer, "the cluster did not list its topics; connect to a broker's listener");
}

std::string missingTopicSentence(const ClusterSnapshot* cluster, const std::string& name) {
    std::vector<std::string> names;
    if (cluster != nullptr) {
        std::ranges::transform(cluster->topics, std::back_inserter(names), &TopicInfo::name);
    }
    return notFoundSentence("Topic", name, names);
}

const TopicInfo* lookUpTopic(const CommandContext& context, const ClusterSnapshot& cluster, const std::string& name) {
    const TopicInfo* topic = cluster.topic(name);
    if (topic != nullptr && !topic->partitions.empty()) {
        return topic;
    }
    std::string cause;
    if (topic != nullptr) {
        cause = topic->errorCode != 0 ? context.registry().errorName(topic->errorCode) : "it has no partitions";
    } else if (name == kMetadataTopic) {
        cause = "it is the controllers' log, which brokers do not list; read it with `bscope fetch`";
    } else {
        context.fail(kDataError, missingTopicSentence(&cluster, name));
        return nullptr;
    }
    context.fail(kDataError, fmt::format("topic {}: {}", escapedName(name), cause));
    return nullptr;
}

}  // namespace brokerscope
