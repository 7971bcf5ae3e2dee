#pragma once

#include "core/base/limits.h"
#include "core/exchange/brokers/address_mapping.h"
#include "core/exchange/brokers/endpoint.h"
#include "core/exchange/brokers/socks5_proxy.h"
#include "core/net/cluster/fetch_options.h"
#include "core/records/writing/partitioner.h"
#include "core/schema/schema_registry.h"
#include "core/security/connection_step.h"

#include <chrono>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace brokerscope {

class ClientConfig;
class ClusterIdentity;
class ConnectionSecurity;
class VersionFallbacks;

// How to reach a cluster and how to behave there. A value: changing it means connecting anew.
struct ClusterSettings {
    std::vector<Endpoint> bootstrap;            // tried in this order
    std::string clientId = "brokerscope";       // ClientId of request headers
    std::chrono::milliseconds timeout{30'000};  // of every request, connecting and negotiation included
    AddressMappings resolve;                    // connect to the second where the first is meant
    bool negotiate = true;                      // ask ApiVersions first on every connection
    bool readOnly = false;                      // refuse requests that change the cluster
    Limits limits;
    SchemaChoice schemas;
    std::shared_ptr<const SchemaRegistry> registry;     // null: the embedded definitions
    std::shared_ptr<ConnectionSecurity> security = {};  // null: PLAINTEXT
    StepObserver onStep = {};                           // gets the steps of every connection; may be empty
    std::shared_ptr<VersionFallbacks> fallbacks = {};   // shared by all connections; a workbench makes its own
    std::optional<Socks5Proxy> socks5 = {};
    // Connections are verified against it; null: none are. A workbench creates its own, a proxy where there is none.
    std::shared_ptr<ClusterIdentity> identity = {};
    // Called in the network thread, repeatedly, while an advertised address that has never worked is still being tried.
    std::function<void(const Endpoint&, const Error&)> onUnusableBroker = {};
    // For views of ordinary topics; Workbench::fetch() follows its own options.
    IsolationLevel isolation = IsolationLevel::ReadUncommitted;
    bool noRecords = false;  // records of users' topics are fetched only on request, so their ages are unknown
    PartitionerChoice partitioner = {};               // for records that views compose
    std::shared_ptr<const ClientConfig> config = {};  // that these were made from, for the diagnosis; null: none
    // An older idle connection is replaced before it is used. Azure forgets one after 4 minutes, without closing it.
    std::chrono::milliseconds maxIdle = std::chrono::minutes(3);
};

}  // namespace brokerscope
