#include "core/workbench/topics/log_bounds.h"

#include "core/workbench/client/cluster_client.h"

namespace brokerscope {

TopicBounds readTopicBounds(Workbench& workbench, const std::vector<const TopicInfo*>& topics,
                            const CancelToken& cancel) {
    std::vector<PartitionKey> partitions;
    std::vector<std::int32_t> leaders;
    for (const TopicInfo* topic : topics) {
        for (const PartitionInfo& partition : topic->partitions) {
            if (partition.leader >= 0) {
                partitions.push_back({topic->name, partition.index});
                leaders.push_back(partition.leader);
            }
        }
    }
    const ClusterClient client(workbench, {cancel});
    const std::array reads{std::pair{client.offsets(partitions, kEarliestOffset), &LogBounds::start},
                           std::pair{client.offsets(partitions, kLatestOffset), &LogBounds::end}};
    TopicBounds result;
    for (const auto& [read, bound] : reads) {
        const auto offsets = read.wait();
        for (std::size_t i = 0; i < partitions.size(); ++i) {
            const std::pair key{partitions[i].name, partitions[i].number};
            if (offsets[i] && offsets[i]->offset >= 0) {
                result.partitions[key].*bound = offsets[i]->offset;
            } else if (offsets[i]) {
                result.partitions.try_emplace(key);
            } else if (const ReadError& error = offsets[i].error(); error.code != 0) {
                result.partitions[key].errorCode = error.code;
            } else {
                result.failedLeaders.emplace(error.brokerId >= 0 ? error.brokerId : leaders[i], error.error);
            }
        }
    }
    return result;
}

}  // namespace brokerscope
