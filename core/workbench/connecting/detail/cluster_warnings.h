#pragma once

#include "core/topology/cluster_snapshot.h"
#include "core/workbench/connecting/failure_cause.h"

#include <functional>

namespace brokerscope {

// Sends a JSON body to a broker (kBootstrapNode: the bootstrap server) and waits. The result is the response's body,
// invalid if there is none.
using SendAndWait = std::function<NodeRef(std::int16_t apiKey, std::string body, std::int32_t brokerId)>;

// What will trouble clients although they can connect: SHARED_ADVERTISED_ADDRESS, OFFSETS_TOPIC_CANNOT_BE_CREATED.
// What cannot be found out gives no warning.
std::vector<FailureCause> clusterWarnings(const ClusterSnapshot& cluster, const SendAndWait& send);

}  // namespace brokerscope
