#include "app/cli/live/live_apis.h"

#include "app/cli/live/live_cluster.h"

namespace brokerscope {

int readBrokerRanges(const CommandContext& context, BrokerRanges& ranges) {
    LiveCluster cluster;
    std::vector<std::shared_ptr<const BrokerVersions>> versions;
    if (const int status = cluster.readVersions(context, versions); status != kDone) {
        return status;
    }
    for (const auto& broker : versions) {
        for (const AdvertisedApi& api : broker->apis) {
            ranges[api.key].push_back({broker->brokerId, api.versions});
        }
    }
    return cluster.tellUnasked(context, cluster.tellRefusals(context, versions, kDone));
}

}  // namespace brokerscope
