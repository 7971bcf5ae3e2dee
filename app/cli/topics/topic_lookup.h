#pragma once

#include "app/cli/live/live_cluster.h"

namespace brokerscope {

// Connects as LiveCluster::connect(), and fails with status 3 where the cluster's metadata is unavailable.
int connectWithMetadata(const CommandContext& context, LiveCluster& cluster);

std::string missingTopicSentence(const ClusterSnapshot* cluster, const std::string& name);  // `cluster` may be null

// A topic with partitions. Null: reported on stderr, with the nearest name.
const TopicInfo* lookUpTopic(const CommandContext& context, const ClusterSnapshot& cluster, const std::string& name);

}  // namespace brokerscope
