#pragma once

#include "core/proxy/proxy_machine.h"
#include "core/proxy/proxy_settings.h"
#include "core/proxy/upstream_channel.h"

#include <QObject>
#include <QTcpSocket>
#include <QTimer>

namespace brokerscope {

class UpstreamGuard;

// The driver of one ProxyMachine: owns the client's socket and the broker's, and reads from one only while the other
// keeps up. Lives in the proxy's thread; after ended() delete it with deleteLater().
class ProxyConnection : public QObject {
    Q_OBJECT

public:
    // Takes `client`. Borrows the settings and the policy.
    ProxyConnection(QTcpSocket* client, const ProxyRoute& route, const ProxySettings& settings, ProxyPolicy& policy,
                    std::function<void(Exchange)> publish);
    ~ProxyConnection() override;

    const Exchange* paused() const { return m_machine.paused(); }
    void resume(const FrameBytes& edited);

Q_SIGNALS:
    void ended(bool hasReachedBroker);

private:
    void watch(QTcpSocket& socket);
    void pump();
    bool readClient(StreamTime now);
    bool readBroker(StreamTime now);
    bool writeBroker(StreamTime now);
    bool writeClient(StreamTime now);
    void scheduleNext(StreamTime now);
    void endIfDone(StreamTime now);
    void failToConnect(const Error& error);
    void fail(const std::string& reason);
    void end(const std::string& reason);

    ProxyPolicy& m_policy;
    const Endpoint m_brokerAddress;
    const std::int64_t m_timeoutNs;
    ProxyMachine m_machine;
    UpstreamChannel m_upstream;
    UpstreamGuard* m_guard;  // a child
    std::optional<TlsSession> m_clientTls;
    QTcpSocket* m_client;            // a child
    QTcpSocket* m_broker = nullptr;  // a child, once it is connected
    QTimer m_timer;
    std::optional<std::int64_t> m_openingSinceNs;
    bool m_isClientDone = false;  // it has closed, and all its bytes are read
    bool m_isBrokerDone = false;
    bool m_isUnreachable = false;  // the broker is; the client is closed after a moment
    bool m_isPumping = false;
    bool m_isEnding = false;
};

}  // namespace brokerscope
