#include "core/net/dialer.h"

#include <QHostInfo>
#include <QNetworkProxy>

#include <chrono>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::chrono::milliseconds kAttemptDelay{250};

}  // namespace

Dialer::Dialer(QObject* parent) : QObject(parent) {
    m_delay.setSingleShot(true);
    m_delay.callOnTimeout(this, &Dialer::tryNext);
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
