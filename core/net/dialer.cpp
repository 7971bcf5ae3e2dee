#include "core/net/dialer.h"

#include <QHostInfo>
#include <QNetworkProxy>

#include <chrono>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::chrono::milliseconds kAttemptDelay{250};

QString socksFailure(QAbstractSocket::SocketError error, const QString& reason) {
    switch (error) {
        case QAbstractSocket::ProxyAuthenticationRequiredError:
            return Dialer::tr("it requires another user name or password");
        case QAbstractSocket::ProxyConnectionClosedError:
            // OpenSSH reports an unknown or unreachable host in this way.
            return Dialer::tr("it closed the connection; it may be unable to resolve or reach that address");
        default:
            return reason;
    }
}

}  // namespace

Error dialError(QAbstractSocket::SocketError error, const Endpoint& broker, const Endpoint& address,
                const QString& reason) {
    const std::string text = reason.toStdString();
    const std::string at = address == broker ? std::string() : " at " + address.toString();
    if (error == QAbstractSocket::HostNotFoundError) {
        return {MessageId::HostUnknown, {at.empty() ? broker.host : broker.host + at, text}, std::nullopt, {}};
    }
    return {MessageId::ConnectRefused, {broker.toString() + at, text}, std::nullopt, {}};
}

Dialer::Dialer(QObject* parent) : QObject(parent) {
    m_delay.setSingleShot(true);
    m_delay.callOnTimeout(this, &Dialer::tryNext);
}

void Dialer::dial(const Endpoint& address, const std::optional<Socks5Proxy>& proxy) {
    const QString host = QString::fromStdString(address.host);
    if (!proxy) {
        dial(host, address.port);
        return;
    }
    auto* const socket = new QTcpSocket(this);
    m_attempts.append(socket);
    // Qt sends the credentials as Latin-1, so this passes their bytes unchanged.
    socket->setProxy({QNetworkProxy::Socks5Proxy, QString::fromStdString(proxy->address.host), proxy->address.port,
                      QString::fromLatin1(proxy->user.c_str()), QString::fromLatin1(proxy->password.c_str())});
    connect(socket, &QTcpSocket::connected, this, [this, socket] { attemptConnected(socket); });
    connect(
        socket, &QTcpSocket::errorOccurred, this,
        [this, socket, name = QString::fromStdString(proxy->address.toString())](QAbstractSocket::SocketError error) {
            socket->disconnect(this);
            Q_EMIT failed(error, tr("SOCKS5 proxy %1: %2").arg(name, socksFailure(error, socket->errorString())));
        });
    QTimer::singleShot(0, socket, [socket, host, port = address.port] { socket->connectToHost(host, port); });
}

void Dialer::dial(const QString& host, quint16 port) {
    if (const QHostAddress literal(host); !literal.isNull()) {
        dial({literal}, port);
        return;
    }
    QHostInfo::lookupHost(host, this, [this, port](const QHostInfo& found) {
        if (found.addresses().isEmpty()) {
            Q_EMIT failed(QAbstractSocket::HostNotFoundError, tr("Host not found"));
        } else {
            dial(found.addresses(), port);
        }
    });
}

void Dialer::dial(const QList<QHostAddress>& addresses, quint16 port) {
    m_untried = addresses;
    m_port = port;
    m_delay.start(0);
}

void Dialer::tryNext() {
    if (m_untried.isEmpty()) {
        return;
    }
    const QHostAddress address = m_untried.takeFirst();
    auto* const socket = new QTcpSocket(this);
    m_attempts.append(socket);
    socket->setProxy(QNetworkProxy::NoProxy);
    connect(socket, &QTcpSocket::connected, this, [this, socket] { attemptConnected(socket); });
    connect(socket, &QTcpSocket::errorOccurred, this,
            [this, socket, address](QAbstractSocket::SocketError error) { attemptFailed(socket, address, error); });
    m_delay.start(kAttemptDelay);
    socket->connectToHost(address, m_port);
}

void Dialer::attemptConnected(QTcpSocket* socket) {
    m_untried.clear();
    for (QTcpSocket* const attempt : std::exchange(m_attempts, {})) {
        attempt->disconnect(this);
        if (attempt != socket) {
            attempt->abort();
        }
    }
    Q_EMIT connected(socket);
}

void Dialer::attemptFailed(QTcpSocket* socket, const QHostAddress& address, QAbstractSocket::SocketError error) {
    socket->disconnect(this);
    socket->deleteLater();
    m_attempts.removeOne(socket);
    // Qt ends an attempt after 30 s of its own; how long to wait is for the owner to say.
    if (error == QAbstractSocket::SocketTimeoutError) {
        m_untried.append(address);
    }
    if (!m_untried.isEmpty()) {
        m_delay.start(0);
    } else if (m_attempts.isEmpty()) {
        Q_EMIT failed(error, socket->errorString());
    }
}

}  // namespace brokerscope
