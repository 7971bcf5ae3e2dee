#pragma once

#include "core/exchange/brokers/socks5_proxy.h"

#include <QHostAddress>
#include <QObject>
#include <QTcpSocket>
#include <QTimer>

#include <optional>

namespace brokerscope {

// Opens one TCP connection to a host. Its addresses are tried in order, each 250 ms after the one before or when that
// has failed, and the first to connect wins (RFC 8305): one that drops packets does not use up the time of the others.
// It has no deadline; delete it to give up. Emits one of its signals, once, from the event loop.
class Dialer : public QObject {
    Q_OBJECT

public:
    explicit Dialer(QObject* parent = nullptr);

    // A proxy gets the host name unresolved.
    void dial(const Endpoint& address, const std::optional<Socks5Proxy>& proxy);
    void dial(const QString& host, quint16 port);
    void dial(const QList<QHostAddress>& addresses, quint16 port);

Q_SIGNALS:
    void connected(QTcpSocket* socket);                                      // a child; reparent it to keep it
    void failed(QAbstractSocket::SocketError error, const QString& reason);  // of the last address

private:
    void tryNext();
    void attemptConnected(QTcpSocket* socket);
    void attemptFailed(QTcpSocket* socket, const QHostAddress& address, QAbstractSocket::SocketError error);

    QList<QHostAddress> m_untried;
    QList<QTcpSocket*> m_attempts;  // children
    quint16 m_port = 0;
    QTimer m_delay;
};

// The arguments of Dialer::failed() as an error. `address` is what was dialled for `broker`.
Error dialError(QAbstractSocket::SocketError error, const Endpoint& broker, const Endpoint& address,
                const QString& reason);

}  // namespace brokerscope
