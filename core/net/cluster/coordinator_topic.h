#pragma once

#include "core/base/error.h"
#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/schema/overlays.h"
#include "core/schema/schema_registry.h"
#include "core/value/node_ref.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope {

// A broker that is asked for a coordinator makes the internal topic behind it (overlays: routing) where that is not
// there yet.

// A FindCoordinator that a request is, or that the broker sends for it.
struct CoordinatorLookUp {
    const CoordinatorFacts* coordinator = nullptr;  // never null
    std::vector<std::string> keys;                  // may be empty
    std::string api = "FindCoordinator";            // of the request
};

// Of FindCoordinator, and of DescribeShareGroupOffsets with named partitions; nothing of other requests.
std::optional<CoordinatorLookUp> lookUpBy(const SchemaRegistry& registry, int apiKey, const NodeRef& body);
bool mayLookUpCoordinator(int apiKey);  // false: lookUpBy() returns nothing for any body

// The topic that a look-up of this coordinator would make; empty: none, or nothing is known of the cluster's topics.
// A snapshot lacks hidden topics too: CoordinatorTopicFlow finds out more.
std::string topicMadeByLookUp(const ClusterSnapshot* snapshot, const CoordinatorFacts* coordinator);

// The same of a request's `body` (lookUpBy).
std::string topicMadeBy(const SchemaRegistry& registry, const ClusterSnapshot* snapshot, int apiKey,
                        const NodeRef& body);

// Why such a look-up is left out: ReadOnlyRefused, or ChangeNotAllowed with "FindCoordinator would make
// __consumer_offsets", which may be asked about.
// `mayExist`: the user may not describe the topic, and it is said so.
Error lookUpRefused(const std::string& topic, bool isReadOnly, const std::string& api = "FindCoordinator",
                    bool mayExist = false);

}  // namespace brokerscope
