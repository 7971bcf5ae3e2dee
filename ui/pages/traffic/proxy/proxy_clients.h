#pragma once

#include "core/exchange/exchange.h"
#include "core/schema/schema_registry.h"

#include <map>
#include <string>

namespace brokerscope {

// The clients that used the proxy in the last minute, with an entry for each group member: the targets of presets.
// Borrows the registry.
class ProxyClients {
public:
    struct Key {
        std::string clientId;
        std::string host;
        std::string memberId;  // empty: it is in no group

        auto operator<=>(const Key&) const = default;
    };
    struct Client {
        std::string group;
        std::int64_t seenMs = 0;
    };

    explicit ProxyClients(const SchemaRegistry& registry) : m_registry(registry) {}

    void observe(const Exchange& exchange, const Limits& limits);
    void expire(std::int64_t nowMs);
    const std::map<Key, Client>& clients() const { return m_clients; }

private:
    struct ConnectionInfo {
        Key key;
        std::int64_t seenMs = 0;
    };

    const SchemaRegistry& m_registry;
    std::map<ConnectionId, ConnectionInfo> m_connections;
    std::map<Key, Client> m_clients;
};

}  // namespace brokerscope
