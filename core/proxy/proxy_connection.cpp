#include "core/proxy/proxy_connection.h"

#include "core/exchange/brokers/cluster_identity.h"
#include "core/net/connection.h"
#include "core/net/dialer.h"
#include "core/proxy/upstream_guard.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr qint64 kSocketBufferBytes = 1'048'576;
constexpr std::int64_t kLoginPollNs = 5'000'000;
constexpr std::chrono::seconds kMaxLinger{30};  // for the last bytes to a peer that does not read
// A client backs off when its connection is refused, but may retry at once when we accept it and then close it.
constexpr std::chrono::seconds kUnreachableHold{1};

ConnectionSettings upstreamSettings(const ClusterSettings& cluster, const ProxyRoute& route) {
    ConnectionSettings settings;
    settings.broker = route.broker;
    settings.brokerId = route.brokerId;
    settings.identity = cluster.identity;
    settings.clientId = cluster.clientId;
    settings.timeoutNs = std::chrono::nanoseconds(cluster.timeout).count();
    settings.limits = cluster.limits;
    settings.schemas = cluster.schemas;
    settings.security = cluster.security;
    return settings;
}

ByteView viewOfChunk(const QByteArray& bytes) {
    return {reinterpret_cast<const std::uint8_t*>(bytes.constData()), static_cast<std::size_t>(bytes.size())};
}

bool isOpen(const QTcpSocket& socket) {
    return socket.state() == QAbstractSocket::ConnectedState;
}

void writeTo(QTcpSocket& socket, ByteView bytes) {
    if (!bytes.empty() && isOpen(socket)) {
        socket.write(asText(bytes).data(), static_cast<qint64>(bytes.size()));
        socket.flush();
    }
}

bool hasRoom(const QTcpSocket& socket) {
    return !isOpen(socket) || socket.bytesToWrite() < kSocketBufferBytes;
}

}  // namespace

ProxyConnection::ProxyConnection(QTcpSocket* client, const ProxyRoute& route, const ProxySettings& settings,
                                 ProxyPolicy& policy, std::function<void(Exchange)> publish)
    : m_policy(policy)
    , m_brokerAddress(route.broker)
    , m_timeoutNs(std::chrono::nanoseconds(settings.upstream.timeout).count())
    , m_machine(policy, route, std::move(publish))
    , m_upstream(
          policy.registry(), upstreamSettings(settings.upstream, route), !settings.passesSaslThrough,
          [this](ByteView bytes) { writeTo(*m_broker, bytes); },
          [this](ByteView bytes) { m_machine.fromBroker(bytes, currentTime()); })
    , m_guard(new UpstreamGuard(policy, m_machine, m_upstream, settings.upstream,
                                upstreamSettings(settings.upstream, route), this))
    , m_client(client) {
    if (settings.clientTls != nullptr) {
        m_clientTls.emplace(settings.clientTls);
    }
    m_timer.setSingleShot(true);
    m_timer.setTimerType(Qt::PreciseTimer);
    m_timer.callOnTimeout(this, &ProxyConnection::pump);
    m_timer.start(0);
    watch(*m_client);
    auto* dialer = new Dialer(this);
    connect(dialer, &Dialer::connected, this, [this](QTcpSocket* socket) {
        m_broker = socket;
        if (const auto& dialled = m_policy.options().dialled) {
            dialled(m_brokerAddress, {});
        }
        watch(*socket);
        m_upstream.receive({}, currentTime());
        pump();
    });
    const Endpoint address = mappedAddress(settings.upstream.resolve, route.broker);
    connect(dialer, &Dialer::failed, this, [this, address](QAbstractSocket::SocketError error, const QString& reason) {
        failToConnect(dialError(error, m_brokerAddress, address, reason));
    });
    connect(m_guard, &UpstreamGuard::progressed, this, &ProxyConnection::pump, Qt::QueuedConnection);
    dialer->dial(address, settings.upstream.socks5);
}

ProxyConnection::~ProxyConnection() {
    for (QTcpSocket* socket : {m_client, m_broker}) {
        if (socket != nullptr) {
            socket->disconnect(this);
            socket->abort();
        }
    }
    m_machine.end("the proxy was stopped");
}

void ProxyConnection::watch(QTcpSocket& socket) {
    socket.setParent(this);
    socket.setSocketOption(QAbstractSocket::LowDelayOption, 1);
    socket.setReadBufferSize(kSocketBufferBytes);
    connect(&socket, &QTcpSocket::readyRead, this, &ProxyConnection::pump);
    connect(&socket, &QTcpSocket::bytesWritten, this, &ProxyConnection::pump);
    connect(&socket, &QTcpSocket::disconnected, this, &ProxyConnection::pump, Qt::QueuedConnection);
}

void ProxyConnection::resume(const FrameBytes& edited) {
    m_machine.resume(edited);
    pump();
}

void ProxyConnection::pump() {
    // Writing emits bytesWritten.
    if (std::exchange(m_isPumping, true)) {
        return;
    }
    const StreamTime now = currentTime();
    for (bool hasProgress = true; hasProgress && !m_isEnding;) {
        hasProgress = readClient(now);
        hasProgress |= readBroker(now);
        hasProgress |= writeBroker(currentTime());
        hasProgress |= writeClient(currentTime());
    }
    scheduleNext(now);
    endIfDone(now);
    m_isPumping = false;
}

bool ProxyConnection::readClient(StreamTime now) {
    if (m_client->bytesAvailable() == 0) {
        const bool hasClosed = !isOpen(*m_client) && !std::exchange(m_isClientDone, true);
        if (hasClosed) {
            m_machine.clientClosed(now);
        }
        return hasClosed;
    }
    if (!m_machine.acceptsRequests()) {
        return false;
    }
    const QByteArray bytes = m_client->readAll();
    if (!m_clientTls) {
        m_machine.fromClient(viewOfChunk(bytes), now);
        return true;
    }
    const TlsSession::Output output = m_clientTls->receive(viewOfChunk(bytes));
    writeTo(*m_client, output.toPeer);
    if (!output.plaintext.empty()) {
        m_machine.fromClient(output.plaintext, now);
    }
    if (output.failure) {
        fail(output.failure->text());
    }
    return true;
}

bool ProxyConnection::readBroker(StreamTime now) {
    if (m_broker == nullptr) {
        return false;
    }
    if (m_broker->bytesAvailable() == 0) {
        const bool hasClosed = !isOpen(*m_broker) && !std::exchange(m_isBrokerDone, true);
        if (hasClosed) {
            m_upstream.closed();
            m_machine.brokerClosed(now);
        }
        return hasClosed;
    }
    if (!m_machine.acceptsResponses()) {
        return false;
    }
    m_upstream.receive(viewOfChunk(m_broker->readAll()), now);
    return true;
}

bool ProxyConnection::writeBroker(StreamTime now) {
    if (m_isUnreachable || m_broker == nullptr || !isOpen(*m_broker) || !hasRoom(*m_broker) ||
        !m_machine.hasRequestsToForward() || !m_upstream.prepareToSend(now, m_machine.awaitsBroker()) ||
        !m_guard->admitsNext(now)) {
        return false;
    }
    const FrameBytes frame = m_machine.takeForBroker(now);
    if (frame != nullptr) {
        m_upstream.send(*frame);
    }
    return frame != nullptr;
}

bool ProxyConnection::writeClient(StreamTime now) {
    const FrameBytes frame = hasRoom(*m_client) ? m_machine.takeForClient(now) : nullptr;
    if (frame != nullptr && m_clientTls) {
        writeTo(*m_client, m_clientTls->send(*frame).toPeer);
    } else if (frame != nullptr) {
        writeTo(*m_client, *frame);
    }
    return frame != nullptr;
}

void ProxyConnection::scheduleNext(StreamTime now) {
    if (m_isEnding) {
        return;
    }
    const bool isOpening = !m_isUnreachable && (m_broker == nullptr || m_upstream.isOpening());
    m_openingSinceNs = isOpening ? std::optional(m_openingSinceNs.value_or(now.steadyNs)) : std::nullopt;
    std::int64_t dueNs = m_machine.nextDueNs(now).value_or(INT64_MAX);
    if (m_openingSinceNs) {
        dueNs = std::min(dueNs, *m_openingSinceNs + m_timeoutNs);
    }
    if (m_broker != nullptr && m_upstream.needsPolling(now) && m_machine.hasRequestsToForward()) {
        dueNs = std::min(dueNs, now.steadyNs + kLoginPollNs);
    }
    if (dueNs != INT64_MAX) {
        m_timer.start(std::chrono::milliseconds(std::max<std::int64_t>(0, dueNs - now.steadyNs) / 1'000'000 + 1));
    }
}

void ProxyConnection::endIfDone(StreamTime now) {
    if (m_isEnding) {
        if (m_client->state() == QAbstractSocket::UnconnectedState &&
            (m_broker == nullptr || m_broker->state() == QAbstractSocket::UnconnectedState)) {
            Q_EMIT ended(m_broker != nullptr && !m_guard->failure());
        }
    } else if (const auto& failure = m_guard->failure() ? m_guard->failure() : m_upstream.failure()) {
        fail(failure->text());
    } else if (m_openingSinceNs && now.steadyNs - *m_openingSinceNs >= m_timeoutNs) {
        failToConnect({MessageId::TimedOut,
                       {"connecting to " + m_brokerAddress.toString(), std::to_string(m_timeoutNs / 1'000'000)},
                       {},
                       {}});
    } else if (m_machine.shouldClose()) {
        end("the proxy closed the connection");
    } else if (m_isBrokerDone && !m_machine.hasResponsesToForward()) {
        end("the broker closed the connection");
    } else if (m_isClientDone && (!m_machine.hasRequestsToForward() || m_machine.paused() != nullptr)) {
        end("the client closed the connection");
    }
}

void ProxyConnection::failToConnect(const Error& error) {
    const auto& identity = m_policy.options().identity;
    const std::string reason =
        (identity != nullptr && !identity->isBootstrap(m_brokerAddress) ? identity->noteFailure(m_brokerAddress, error)
                                                                        : error)
            .text();
    if (const auto& dialled = m_policy.options().dialled) {
        dialled(m_brokerAddress, reason);
    }
    m_policy.options().notify({reason});
    m_isUnreachable = true;
    QTimer::singleShot(kUnreachableHold, this, [this, reason] { end(reason); });
}

void ProxyConnection::fail(const std::string& reason) {
    m_policy.options().notify({reason});
    end(reason);
}

// What is already written still goes out: a producer with acks=0 closes right after its last request.
void ProxyConnection::end(const std::string& reason) {
    if (std::exchange(m_isEnding, true)) {
        return;
    }
    m_machine.end(reason);
    for (Dialer* dialer : findChildren<Dialer*>()) {
        dialer->disconnect(this);
    }
    m_client->disconnectFromHost();
    if (m_broker != nullptr) {
        m_broker->disconnectFromHost();
    }
    m_timer.start(0);
    QTimer::singleShot(kMaxLinger, this, [this] { Q_EMIT ended(m_broker != nullptr); });
}

}  // namespace brokerscope
