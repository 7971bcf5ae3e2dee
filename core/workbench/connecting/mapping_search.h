#pragma once

#include "core/base/cancel_token.h"
#include "core/net/cluster/cluster_settings.h"

namespace brokerscope {

// Looks for the brokers whose advertised addresses have never worked: at the bootstrap addresses, and then on their
// advertised ports of the bootstrap hosts. No other host is contacted. If the cluster id and the broker id are verified
// for each of them, the identity of `settings`, which are those of a connected workbench, gets the mappings.
// Waits: call it in a thread without a running event loop.
void searchBrokerMappings(const ClusterSettings& settings, const CancelToken& cancel);

}  // namespace brokerscope
