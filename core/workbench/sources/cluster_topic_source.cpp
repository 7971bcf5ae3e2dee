#include "core/workbench/sources/cluster_topic_source.h"

#include "core/workbench/client/cluster_client.h"
#include "core/workbench/sources/fetch_topic_source.h"
#include "core/workbench/sources/metadata_topic_source.h"
#include "core/workbench/workbench.h"

namespace brokerscope {

std::unique_ptr<TopicSource> clusterTopicSource(Workbench& workbench, const SchemaRegistry& registry,
                                                FetchOptions options, bool wholeLog, const Limits& limits) {
    if (options.topic != kMetadataTopic) {
        return std::make_unique<FetchTopicSource>(workbench.fetch(options), options.isolation);
    }
    return std::make_unique<MetadataTopicSource>(registry,
                                                 std::bind_front(&ClusterClient::attempt, ClusterClient(workbench)),
                                                 std::move(options), wholeLog, limits);
}

}  // namespace brokerscope
