#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"

#include <map>
#include <memory>
#include <string>
#include <string_view>

namespace brokerscope {

class ClusterClient;
class Workbench;

// Whether topics exist in a cluster. Metadata of all topics leaves out those that the user may not describe, so one
// that the snapshot lacks is requested by name, without creating it: only UNKNOWN_TOPIC_OR_PARTITION says that there is
// none. Borrows the workbench. Blocks the calling thread, which must not be the network thread. Not thread safe.
class TopicExistence {
public:
    TopicExistence(Workbench& workbench, std::shared_ptr<const ClusterSnapshot> snapshot)
        : m_workbench(workbench), m_snapshot(std::move(snapshot)) {}

    // False only where there is certainly no topic of that name, or one with another id. `id` zero: not known.
    bool mayExist(std::string_view name, const Uuid& id);
    // A sentence about the topics that could not be checked; empty: all could.
    std::string caveat() const;

private:
    struct Lookup {
        bool isMissing = false;
        Uuid id;
        std::string problem;  // why it is not known
    };
    Lookup lookUp(const std::string& name);

    Workbench& m_workbench;
    std::shared_ptr<ClusterClient> m_client;  // from the first look-up on
    std::shared_ptr<const ClusterSnapshot> m_snapshot;
    std::map<std::string, Lookup, std::less<>> m_lookups;
};

}  // namespace brokerscope
