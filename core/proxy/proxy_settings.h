#pragma once

#include "core/net/cluster/cluster_settings.h"

#include <memory>
#include <string>

namespace brokerscope {

class TlsContext;

struct ProxySettings {
    ClusterSettings upstream;
    // For bootstrap; a broker gets this port plus its ID. Port 0: any free ports.
    Endpoint listen{"127.0.0.1", 19092};
    std::string advertisedHost;        // in rewritten responses; empty: the host of `listen`
    bool allowsRemoteClients = false;  // needed for an address other than loopback
    bool passesSaslThrough = false;    // clients log in themselves; the upstream's SASL settings are not used
    std::shared_ptr<const TlsContext> clientTls;  // null: clients connect in plaintext
    bool opensPortsAtStart = false;               // by a Metadata request of its own
    std::optional<std::uint64_t> seed = {};       // of probabilities and jitter
};

}  // namespace brokerscope
