#pragma once

#include "core/workbench/preview/preview_builder.h"

#include <map>

namespace brokerscope {

// Where the requests of one review would go. A typed address may belong to another cluster, even if the metadata lists
// it, so it gets a connection of its own and is asked for its cluster id. For one thread, which it blocks.
// The source must outlive it.
class Destinations {
public:
    Destinations(const PreviewSource& source, const CancelToken& cancel) : m_source(source), m_cancel(cancel) {}

    // Reads from the cluster that would get the request.
    PreviewBuilder& builderFor(const PlannedRequest& planned);
    // Without `looksUpBroker`, the bootstrap address stands for a leader or coordinator.
    WriteDestination find(PlannedRequest planned, const WritePreview& preview, bool looksUpBroker);
    const WriteDestination& ofAddress(const Endpoint& address) { return typedAddress(address).destination; }

private:
    struct TypedAddress {
        WriteDestination destination;
        std::unique_ptr<Workbench> workbench;  // null: the connected one reads for it
        std::unique_ptr<PreviewBuilder> builder;
    };

    TypedAddress& typedAddress(const Endpoint& address);
    WriteDestination inConnectedCluster(const FoundTarget& target) const;

    const PreviewSource& m_source;
    CancelToken m_cancel;
    std::optional<PreviewBuilder> m_builder;
    std::map<Endpoint, TypedAddress> m_addresses;
    std::map<std::string, WriteDestination> m_routes;  // by API, target and first resource
};

}  // namespace brokerscope
