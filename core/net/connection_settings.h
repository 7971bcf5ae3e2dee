#pragma once

#include "core/exchange/brokers/socks5_proxy.h"
#include "core/exchange/exchange.h"
#include "core/net/byte_layer.h"
#include "core/net/software_version.h"
#include "core/security/connection_step.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope {

class ClusterIdentity;
class ConnectionSecurity;

struct ConnectionSettings {
    Endpoint broker;                  // as the cluster names it
    std::optional<Endpoint> dialled;  // where the socket leads instead (--resolve); absent: to `broker`
    std::int32_t brokerId = -1;
    std::string clientId = "brokerscope";
    std::string softwareName = "brokerscope";  // ApiVersions v3 and newer; [a-zA-Z0-9]([a-zA-Z0-9.-]*[a-zA-Z0-9])?
    std::string softwareVersion = programVersion();
    bool negotiate = true;
    std::int64_t timeoutNs = 30'000'000'000;  // from Open to Ready
    Limits limits;
    SchemaChoice schemas;
    std::shared_ptr<TopicNames> topicNames;  // shared with the cluster's other connections; null: of this one alone
    // Each socket is a connection of its own in the exchanges. Must not be empty.
    std::function<ConnectionId()> nextConnectionId;
    // The layers of each socket, the one at the socket first; empty: plain TCP.
    std::function<std::vector<std::unique_ptr<ByteLayer>>()> makeLayers;
    std::shared_ptr<ConnectionSecurity> security = {};  // null: PLAINTEXT. Its TLS layer goes above the others
    StepObserver onStep = {};                           // may be empty
    std::optional<Socks5Proxy> socks5 = {};
    std::shared_ptr<ClusterIdentity> identity = {};  // the cluster that the peer must belong to; null: any
};

}  // namespace brokerscope
