#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/workbench/connecting/failure_cause.h"

#include <set>

namespace brokerscope {

class ClusterClient;

// What will trouble clients although they can connect: SHARED_ADVERTISED_ADDRESS, OFFSETS_TOPIC_CANNOT_BE_CREATED.
// What cannot be found out gives no warning. The bootstrap server stands in for an `unreachable` broker.
std::vector<FailureCause> clusterWarnings(const ClusterSnapshot& cluster, const ClusterClient& client,
                                          const std::set<std::int32_t>& unreachable);

}  // namespace brokerscope
