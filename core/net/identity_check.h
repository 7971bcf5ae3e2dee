#pragma once

#include "core/exchange/brokers/broker_versions.h"
#include "core/net/connection_settings.h"

namespace brokerscope {

// Verifies that a logged-in connection leads to the expected cluster and broker, before it is used:
//
//   Metadata without topics     has the cluster id (DescribeCluster on a controller listener)
//   ApiVersions v5 with ids     REBOOTSTRAP_REQUIRED: it is another broker (KIP-1242). The response does not say which,
//                               so the other ids are tried
//
// What the peer has no API for is not verified, and neither is the broker behind an address that several advertise. An
// identity without a cluster id yet learns it here. No I/O; borrows the registry.
class IdentityCheck {
public:
    // The next request; null: the connection may be used. Errors: kClusterMismatch, kBrokerMismatch, or why the
    // cluster id could not be read.
    using Step = Result<std::shared_ptr<const ByteBuffer>>;

    // `settings.identity` is not null. `versions` null: ApiVersions was not sent.
    IdentityCheck(const SchemaRegistry& registry, ConnectionSettings settings,
                  std::shared_ptr<const BrokerVersions> versions);

    Step start();
    Step take(const Exchange& exchange);  // always an error for an exchange with a failure

    static bool canVerifyBroker(const SchemaRegistry& registry, const BrokerVersions* versions,
                                const SchemaChoice& choice);

private:
    Step takeCluster(const Exchange& exchange);
    Step takeBroker(const Exchange& exchange);
    Step proposeBroker() const;

    const SchemaRegistry& m_registry;
    ConnectionSettings m_settings;
    std::shared_ptr<const BrokerVersions> m_versions;
    std::vector<std::int32_t> m_candidates;  // the expected broker first
    std::size_t m_proposed = 0;
};

}  // namespace brokerscope
