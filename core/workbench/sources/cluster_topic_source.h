#pragma once

#include "core/net/cluster/fetch_options.h"
#include "core/workbench/topics/topic_source.h"

#include <memory>

namespace brokerscope {

class Workbench;

// A fetch that begins at once, or for __cluster_metadata the log of the quorum's leader, which alone takes `wholeLog`
// (MetadataLogReading::Options). The workbench and the registry must outlive it.
std::unique_ptr<TopicSource> clusterTopicSource(Workbench& workbench, const SchemaRegistry& registry,
                                                FetchOptions options, bool wholeLog, const Limits& limits);

}  // namespace brokerscope
