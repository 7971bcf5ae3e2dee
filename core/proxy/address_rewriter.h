#pragma once

#include "core/exchange/brokers/endpoint.h"
#include "core/proxy/message_edits.h"
#include "core/schema/overlays.h"

#include <vector>

namespace brokerscope {

// Replaces the addresses of nodes in responses. The overlays say where they are; an address without a node id, such as
// that of a Streams member, is not a broker's and stays. Immutable.
class AddressRewriter {
public:
    // The address that clients get for a node.
    using Mapping = std::function<Endpoint(const Endpoint& node, std::int32_t nodeId)>;

    AddressRewriter(const SchemaRegistry& registry, const SchemaChoice& choice);

    // Whether a response of this API and version may have an address.
    bool mayCarryAddress(std::int16_t apiKey, std::int16_t version) const;
    // Null where the response has no address, or is malformed.
    FrameBytes rewrite(std::int16_t apiKey, const std::shared_ptr<const ValueTree>& response,
                       const Mapping& mapping) const;
    // For each API with addresses, the newest version in which they can be found.
    const VersionCaps& newestVersions() const { return m_newest; }

private:
    struct Place {
        EndpointFacts facts;
        FilterPath path;  // of the structure; no steps: the body
    };

    std::map<std::int16_t, std::vector<Place>> m_places;  // by API key
    VersionCaps m_newest;
};

}  // namespace brokerscope
