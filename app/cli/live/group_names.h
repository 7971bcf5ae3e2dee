#pragma once

#include "app/cli/live/live_cluster.h"

namespace brokerscope {

// The groups that the brokers list. Nothing: one of the brokers did not list its groups.
std::optional<std::vector<std::string>> listedGroupNames(LiveCluster& cluster);
// The same for a suggestion: none then.
inline std::vector<std::string> knownGroupNames(LiveCluster& cluster) {
    return listedGroupNames(cluster).value_or(std::vector<std::string>());
}

}  // namespace brokerscope
