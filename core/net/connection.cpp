#include "core/net/connection.h"

#include "core/exchange/local_clock.h"
#include "core/net/dialer.h"

#include <algorithm>
#include <chrono>
#include <limits>
#include <utility>

namespace brokerscope {

StreamTime currentTime() {
    using namespace std::chrono;
    return {duration_cast<nanoseconds>(steady_clock::now().time_since_epoch()).count(), localTimeMs()};
}

Connection::Connection(const SchemaRegistry& registry, ConnectionSettings settings, Endpoint address, QObject* parent)
    : QObject(parent)
    , m_machine(registry, settings)
    , m_address(std::move(address))
    , m_broker(std::move(settings.broker))
    , m_socks5(std::move(settings.socks5)) {}

void Connection::open() {
    handle(connection_event::Open{});
}

void Connection::send(OutgoingRequest request) {
    handle(connection_event::Send{std::move(request)});
}

void Connection::giveUp(quint64 token, const TransportError& error) {
    handle(connection_event::GiveUp{token, error});
}

void Connection::close() {
    handle(connection_event::Close{});
}

void Connection::nameBroker(std::int32_t brokerId) {
    m_machine.nameBroker(brokerId);
}

void Connection::handle(const ConnectionEvent& event) {
    handle(event, currentTime());
}

void Connection::handle(const ConnectionEvent& event, StreamTime when) {
    for (ConnectionCommand& command : m_machine.handle(event, when)) {
        std::visit([this](auto& told) { perform(told); }, command);
    }
}

void Connection::perform(connection_command::OpenSocket&) {
    m_written = 0;
    m_untold.clear();
    m_dialer = new Dialer(this);
    connect(m_dialer, &Dialer::connected, this, &Connection::socketConnected);
    connect(m_dialer, &Dialer::failed, this, [this](QAbstractSocket::SocketError error, const QString& reason) {
        handle(connection_event::SocketFailed{dialError(error, m_broker, m_address, reason)});
    });
    m_dialer->dial(m_address, m_socks5);
}

void Connection::socketConnected(QTcpSocket* socket) {
    socket->setParent(nullptr);
    m_socket.reset(socket);
    m_socket->setSocketOption(QAbstractSocket::LowDelayOption, 1);
    connect(m_socket.get(), &QTcpSocket::readyRead, this, &Connection::readAvailable);
    connect(m_socket.get(), &QTcpSocket::bytesWritten, this, [this](qint64 count) {
        m_written += static_cast<std::uint64_t>(count);
        m_untold.push_back({m_written, currentTime()});
        tellWritten();
    });
    connect(m_socket.get(), &QTcpSocket::errorOccurred, this, &Connection::socketFailed);
    handle(connection_event::SocketConnected{});
}

void Connection::readAvailable() {
    const QByteArray bytes = m_socket->readAll();
    if (!bytes.isEmpty()) {
        handle(connection_event::Received{
            {reinterpret_cast<const std::uint8_t*>(bytes.constData()), static_cast<std::size_t>(bytes.size())}});
    }
}

void Connection::socketFailed() {
    if (m_isWriting) {
        QMetaObject::invokeMethod(
            this,
            [this, failed = m_socket.get()] {
                if (m_socket.get() == failed) {
                    socketFailed();
                }
            },
            Qt::QueuedConnection);
        return;
    }
    // Closed or reset: what came before it is read first.
    QTcpSocket* const socket = m_socket.get();
    readAvailable();
    if (m_socket.get() == socket) {
        handle(connection_event::PeerClosed{});
    }
}

void Connection::tellWritten() {
    if (m_isWriting) {
        return;
    }
    for (const Written& written : std::exchange(m_untold, {})) {
        handle(connection_event::Written{written.bytes}, written.when);
    }
}

void Connection::perform(connection_command::Write& command) {
    QTcpSocket* const socket = m_socket.get();
    socket->write(reinterpret_cast<const char*>(command.bytes.data()), static_cast<qint64>(command.bytes.size()));
    // At once: left to the event loop, bytes are taken as late as the answer to them is there. What that tells is for
    // the machine when it has had its other commands carried out.
    m_isWriting = true;
    socket->flush();
    m_isWriting = false;
    QMetaObject::invokeMethod(
        this, [this] { tellWritten(); }, Qt::QueuedConnection);
}

void Connection::perform(connection_command::CloseSocket&) {
    if (m_dialer != nullptr) {
        m_dialer->disconnect(this);
        std::exchange(m_dialer, nullptr)->deleteLater();
    }
    if (m_socket == nullptr) {
        return;
    }
    // The socket may be the one whose signal led here. Where the event loop has ended it goes with this connection.
    QTcpSocket* const socket = m_socket.release();
    socket->setParent(this);
    socket->disconnect(this);
    socket->abort();
    socket->deleteLater();
}

void Connection::perform(connection_command::StartTimer& command) {
    const std::int64_t leftMs = std::max<std::int64_t>(0, (command.atNs - currentTime().steadyNs) / 1'000'000 + 1);
    auto timer = std::make_unique<QTimer>();
    timer->setSingleShot(true);
    timer->setTimerType(Qt::PreciseTimer);
    timer->callOnTimeout(this, [this, id = command.timer] {
        stopTimer(id);
        handle(connection_event::TimerExpired{id});
    });
    // A SASL session may last longer than a QTimer can wait. The first request after its end renews it.
    timer->start(std::chrono::milliseconds(std::min<std::int64_t>(leftMs, std::numeric_limits<int>::max())));
    m_timers.insert_or_assign(static_cast<std::uint64_t>(command.timer), std::move(timer));
}

void Connection::perform(connection_command::StopTimer& command) {
    stopTimer(command.timer);
}

void Connection::stopTimer(TimerId id) {
    if (auto stopped = m_timers.extract(static_cast<std::uint64_t>(id))) {
        // It may be the one whose signal led here.
        QTimer* const timer = stopped.mapped().release();
        timer->stop();
        timer->setParent(this);
        timer->deleteLater();
    }
}

void Connection::perform(connection_command::Finished& command) {
    Q_EMIT finished(command.exchange);
}

void Connection::perform(connection_command::NotSent& command) {
    Q_EMIT notSent(command.token, command.error);
}

void Connection::perform(connection_command::Ready& command) {
    Q_EMIT ready(command.versions);
}

void Connection::perform(connection_command::Ended& command) {
    Q_EMIT ended(command.error);
}

}  // namespace brokerscope
