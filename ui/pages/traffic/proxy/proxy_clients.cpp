#include "ui/pages/traffic/proxy/proxy_clients.h"

#include "core/exchange/brokers/node_values.h"
#include "core/investigation/findings/finding_tallies.h"
#include "core/schema/definitions/api_keys.h"

namespace brokerscope {
namespace {

constexpr std::int64_t kClientExpiryMs = 60'000;
constexpr std::size_t kMaxClientRows = 500;

bool isGroupHeartbeat(std::int16_t apiKey) {
    return apiKey == api_key::kHeartbeat || apiKey == api_key::kConsumerGroupHeartbeat ||
           apiKey == api_key::kShareGroupHeartbeat || apiKey == api_key::kStreamsGroupHeartbeat;
}

}  // namespace

void ProxyClients::observe(const Exchange& exchange, const Limits& limits) {
    if (exchange.client == nullptr || !exchange.apiKey) {
        return;
    }
    ConnectionInfo& connection = boundedEntry(m_connections, exchange.connection);
    std::optional<std::string> group;
    if (connection.seenMs == 0 || isGroupHeartbeat(*exchange.apiKey)) {
        const auto tree = requestTree(m_registry, exchange, {}, limits);
        const auto header = NodeRef::root(tree).find("header");
        const NodeRef body = bodyOf(tree);
        if (!header || !body.isValid()) {
            return;
        }
        connection.key = {textField(*header, "clientId").value_or(""), exchange.client->host, {}};
        if (isGroupHeartbeat(*exchange.apiKey)) {
            m_clients.erase(connection.key);
            connection.key.memberId = textField(body, "memberId").value_or("");
            group = textField(body, "groupId");
        }
    }
    connection.seenMs = exchange.times.wallMs;
    // A member's other connections get no row of their own.
    const auto next = m_clients.upper_bound(connection.key);
    if (connection.key.memberId.empty() && next != m_clients.end() && next->first.clientId == connection.key.clientId &&
        next->first.host == connection.key.host) {
        return;
    }
    Client& client = boundedEntry(m_clients, connection.key, kMaxClientRows);
    client = {group.value_or(client.group), connection.seenMs};
}

void ProxyClients::expire(std::int64_t nowMs) {
    std::erase_if(m_clients, [nowMs](const auto& entry) { return nowMs - entry.second.seenMs > kClientExpiryMs; });
}

}  // namespace brokerscope
