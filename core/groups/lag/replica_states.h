#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/exchange/exchange.h"
#include "core/groups/offsets/group_offsets.h"
#include "core/schema/schema_registry.h"

namespace brokerscope {

inline constexpr std::string_view kMinIsrSetting = "min.insync.replicas";

// A group's partition of __consumer_offsets, if that or one of its topics is under-replicated.
struct ShrunkIsr {
    std::int32_t inSync = 0;
    std::set<std::int32_t> missing = {};                     // broker ids
    std::int32_t minInSync = -1;                             // the topic's min.insync.replicas; -1: unknown
    std::map<std::string, std::string> topicsBelowMin = {};  // with a description of the worst partition
};

// What the latest responses to Metadata and DescribeConfigs state about replicas, live or in a recording. A value.
class ReplicaStates {
public:
    // Other APIs are ignored.
    void take(const SchemaRegistry& registry, const Exchange& exchange, const SchemaChoice& choice,
              const Limits& limits);
    // In any topic of the latest Metadata response.
    bool hasShrunkIsr() const;
    // Those whose minimum matters, with __consumer_offsets.
    std::vector<std::string> topicsToDescribe() const;
    // Adds the missing brokers of the group's partitions, and sets their `commitIsr`.
    void addTo(GroupOffsets& group) const;

private:
    void noteShrunkTopics();

    ClusterSnapshot m_cluster;
    std::vector<PartitionInfo> m_offsetsPartitions;
    std::int32_t m_minInSync = -1;
    struct ShrunkTopic {
        std::size_t partition = 0;
        std::int32_t inSync = 0;
        std::int32_t minInSync = -1;
    };
    std::map<std::string, ShrunkTopic> m_shrunk;
};

}  // namespace brokerscope
