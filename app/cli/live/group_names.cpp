#include "app/cli/live/group_names.h"

#include "core/workbench/client/cluster_client.h"

namespace brokerscope {

std::optional<std::vector<std::string>> listedGroupNames(LiveCluster& cluster) {
    const ClusterClient client(cluster.workbench(), {{}, kBriefRetryPeriod});
    const auto snapshot = cluster.view().snapshot;
    if (snapshot == nullptr) {
        return std::nullopt;
    }
    std::vector<PendingRead<std::vector<GroupOnBroker>>> reads;
    for (const BrokerInfo& broker : snapshot->brokers) {
        if (!broker.fenced) {
            reads.push_back(client.listGroups(broker.id));
        }
    }
    std::vector<std::string> names;
    for (auto& read : reads) {
        const auto groups = read.waitForOne();
        if (!groups) {
            return std::nullopt;
        }
        std::ranges::transform(*groups, std::back_inserter(names), &GroupOnBroker::group);
    }
    return names;
}

}  // namespace brokerscope
