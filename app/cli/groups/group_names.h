#pragma once

#include "app/cli/live/live_cluster.h"

namespace brokerscope {

// The groups that the brokers list. Nothing: one of the brokers did not list its groups.
std::optional<std::vector<std::string>> listedGroupNames(LiveCluster& cluster);

}  // namespace brokerscope
