#pragma once

#include "core/net/cluster/coordinator_topic_flow.h"
#include "core/net/cluster/flow_runner.h"

namespace brokerscope {

// Runs `flow` as runFlow() does, but asks the brokers at once. `done` is called once, as soon as the outcome is known.
// Requests to other brokers may then still be on their way.
void checkCoordinatorTopic(ConnectionPool& pool, const SchemaRegistry& registry, const ClusterSettings& settings,
                           const std::shared_ptr<CoordinatorTopicFlow>& flow,
                           std::function<void(const Result<void>&)> done);

}  // namespace brokerscope
