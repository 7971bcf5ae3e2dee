#include "core/net/dialer.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QPointer>
#include <QTcpServer>

#include <gtest/gtest.h>

#include <memory>
#include <optional>

namespace brokerscope {
namespace {

class Dialling : public ::testing::Test {
protected:
    Dialling() {
        QObject::connect(&m_dialer, &Dialer::connected, &m_dialer, [this](QTcpSocket* socket) {
            socket->setParent(nullptr);
            m_socket.reset(socket);
        });
        QObject::connect(&m_dialer, &Dialer::failed, &m_dialer,
                         [this](QAbstractSocket::SocketError error) { m_error = error; });
    }
    // Shorter than Qt's own time for one address.
    void dial(const QList<QHostAddress>& addresses, quint16 port) {
        m_dialer.dial(addresses, port);
        for (const QDeadlineTimer deadline(20'000); !m_socket && !m_error && !deadline.hasExpired();) {
            QCoreApplication::processEvents(QEventLoop::AllEvents, 10);
        }
    }

    Dialer m_dialer;
    std::unique_ptr<QTcpSocket> m_socket;
    std::optional<QAbstractSocket::SocketError> m_error;
};

#ifdef Q_OS_LINUX
TEST_F(Dialling, AnAddressThatDropsPacketsDoesNotHoldUpTheNext) {
    const QHostAddress silent(QStringLiteral("127.0.0.2"));
    QTcpServer listening;
    ASSERT_TRUE(listening.listen(QHostAddress::LocalHost));
    // Linux drops what comes to a listener whose backlog is full.
    QTcpServer full;
    full.setListenBacklogSize(0);
    ASSERT_TRUE(full.listen(silent, listening.serverPort()));
    full.pauseAccepting();
    QTcpSocket filler;
    filler.connectToHost(silent, full.serverPort());
    ASSERT_TRUE(filler.waitForConnected());

    dial({silent, QHostAddress::LocalHost}, listening.serverPort());
    ASSERT_NE(m_socket, nullptr);
    EXPECT_EQ(m_socket->peerAddress(), QHostAddress(QHostAddress::LocalHost));
}
#endif

TEST_F(Dialling, ASocketThatNobodyTakesIsClosedWithTheDialer) {
    QTcpServer server;
    ASSERT_TRUE(server.listen(QHostAddress::LocalHost));
    auto dialer = std::make_unique<Dialer>();
    QPointer<QTcpSocket> socket;
    QObject::connect(dialer.get(), &Dialer::connected, &server, [&](QTcpSocket* opened) { socket = opened; });
    dialer->dial(QStringLiteral("127.0.0.1"), server.serverPort());
    for (const QDeadlineTimer deadline(20'000); !socket && !deadline.hasExpired();) {
        QCoreApplication::processEvents(QEventLoop::AllEvents, 10);
    }
    ASSERT_FALSE(socket.isNull());
    dialer.reset();
    EXPECT_TRUE(socket.isNull());
}

TEST_F(Dialling, FailsWhenEveryAddressHas) {
    QTcpServer closed;
    ASSERT_TRUE(closed.listen(QHostAddress::LocalHost));
    const quint16 port = closed.serverPort();
    closed.close();
    dial({QHostAddress::LocalHost, QHostAddress::LocalHost}, port);
    EXPECT_EQ(m_error, QAbstractSocket::ConnectionRefusedError);
}

}  // namespace
}  // namespace brokerscope
