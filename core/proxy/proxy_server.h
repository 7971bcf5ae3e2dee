#pragma once

#include "core/proxy/proxy_connection.h"
#include "core/proxy/proxy_status.h"

#include <QHostAddress>
#include <QTcpServer>

#include <map>

namespace brokerscope {

struct ClusterView;

// The ports of a proxy and its connections. Made, used and destroyed in the proxy's thread.
class ProxyServer : public QObject {
public:
    // `publish` returns false for an exchange that it has no room for. Borrows the registry.
    ProxyServer(const SchemaRegistry& registry, ProxySettings settings, std::function<bool(Exchange)> publish);
    ~ProxyServer() override;

    // Opens the bootstrap port. Errors: kProxyCannotListen.
    Result<void> listen();
    void setRules(std::vector<FaultRule> rules);
    void setReadOnly(bool readOnly) { m_policy.setReadOnly(readOnly); }
    void resume(const Exchange& paused, const FrameBytes& edited);
    ProxyStatus status();
    const std::shared_ptr<TopicNames>& topicNames() const { return m_policy.topicNames(); }

private:
    Result<void> chooseAddress();
    void takeCluster(const Result<ClusterView>& view);
    ProxyRoute routeFor(const QTcpSocket& client, std::optional<std::size_t> port) const;
    bool isUpstreamPort(std::uint16_t port) const;
    Endpoint portFor(const Endpoint& broker, std::int32_t brokerId);
    void accept(QTcpServer& listener, std::optional<std::size_t> port);
    void noteRunStart();
    void notify(ProxyNotice notice);

    ProxySettings m_settings;
    std::function<bool(Exchange)> m_publish;
    ProxyPolicy m_policy;
    ProxyStatus m_status;
    QHostAddress m_address;
    std::size_t m_bootstrapIndex = 0;                        // of the server to try next
    std::map<ConnectionId, ProxyConnection*> m_connections;  // children
    std::optional<std::int64_t> m_lastCloseNs;
};

}  // namespace brokerscope
