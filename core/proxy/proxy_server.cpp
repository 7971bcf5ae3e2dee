#include "core/proxy/proxy_server.h"

#include "core/base/files/open_file_limit.h"
#include "core/exchange/brokers/cluster_identity.h"
#include "core/exchange/brokers/version_fallbacks.h"
#include "core/net/connection.h"
#include "core/net/connection_ids.h"
#include "core/proxy/broker_discovery.h"
#include "core/workbench/connecting/failure_cause.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxProxyPorts = 1000;
constexpr std::size_t kMaxProxyConnections = 10'000;
constexpr std::size_t kSpareFiles = 1024;  // for the rest of the program
constexpr std::size_t kWantedFiles = 2 * kMaxProxyConnections + kMaxProxyPorts + kSpareFiles;
// With the default of 50, clients that start together wait a second for their SYN to be resent.
constexpr int kListenBacklog = 1024;
constexpr std::size_t kMaxNotices = 100;
constexpr std::uint32_t kMaxPortAttempts = 100;
constexpr std::uint32_t kPortStep = 100;
constexpr std::int32_t kPortIds = 1000;  // generated broker IDs start at 1001
constexpr std::chrono::seconds kAcceptPause{1};
// Clients close their only connection and open the next, after bootstrapping and after an error.
constexpr std::chrono::nanoseconds kMinPauseBetweenRuns = std::chrono::seconds(1);
constexpr std::size_t kMaxRunStarts = 100;

// Clients must not take the last file: Qt aborts when a new thread, such as that of a host lookup, cannot open one.
constexpr std::size_t maxConnections(std::size_t fileLimit, std::size_t ports) {
    const std::size_t reserved = std::min(kSpareFiles, fileLimit / 4) + ports;
    return std::min(kMaxProxyConnections, (fileLimit - std::min(fileLimit, reserved)) / 2);
}
static_assert(maxConnections(kWantedFiles, kMaxProxyPorts) == kMaxProxyConnections);
static_assert(maxConnections(SIZE_MAX, 0) == kMaxProxyConnections);

std::string connectionLimitNotice(std::size_t max, std::size_t fileLimit) {
    std::string notice = fmt::format("more than {} connections are open; new ones are closed", max);
    if (max < kMaxProxyConnections) {
        notice += fmt::format(". To allow more, raise the limit of {} open files (ulimit -Hn)", fileLimit);
    }
    return notice;
}

QHostAddress addressOfHost(const std::string& host) {
    return host == "localhost" ? QHostAddress(QHostAddress::LocalHost) : QHostAddress(QString::fromStdString(host));
}

std::unique_ptr<QTcpServer> makeListener(QObject* parent) {
    auto listener = std::make_unique<QTcpServer>(parent);
    listener->setListenBacklogSize(kListenBacklog);
    listener->setMaxPendingConnections(kListenBacklog);
    return listener;
}

// The window's proxy has the identity of the window's cluster.
ProxySettings withSharedState(ProxySettings settings) {
    ClusterSettings& upstream = settings.upstream;
    if (upstream.identity == nullptr) {
        upstream.identity = std::make_shared<ClusterIdentity>(upstream.bootstrap, upstream.resolve);
    }
    upstream.fallbacks = std::make_shared<VersionFallbacks>();
    return settings;
}

}  // namespace

ProxyServer::ProxyServer(const SchemaRegistry& registry, ProxySettings settings, std::function<bool(Exchange)> publish)
    : m_settings(withSharedState(std::move(settings)))
    , m_publish(std::move(publish))
    , m_policy(registry, {m_settings.upstream.schemas, m_settings.upstream.limits, m_settings.upstream.readOnly,
                          [this](const Endpoint& broker, std::int32_t id) { return portFor(broker, id); },
                          [this](ProxyNotice notice) { notify(std::move(notice)); }, m_settings.upstream.identity,
                          [this, failed = Endpoint()](const Endpoint& broker, const std::string& failure) mutable {
                              if (!failure.empty() || broker == failed) {
                                  failed = broker;
                                  m_status.outage = failure;
                              }
                          }}) {
    if (m_settings.seed) {
        m_policy.faults().setSeed(*m_settings.seed);
    }
}

void ProxyServer::setRules(std::vector<FaultRule> rules) {
    m_policy.faults().setRules(std::move(rules), currentTime().steadyNs);
}

// Connections use the members, which are destroyed before the children.
ProxyServer::~ProxyServer() {
    qDeleteAll(findChildren<ProxyConnection*>(Qt::FindDirectChildrenOnly));
}

Result<void> ProxyServer::chooseAddress() {
    const auto refuse = [this](std::string cause) {
        return failure(MessageId::ProxyCannotListen, {m_settings.listen.toString(), std::move(cause)});
    };
    m_address = addressOfHost(m_settings.listen.host);
    if (m_address.isNull()) {
        return refuse("the host must be localhost or an IP address of this machine");
    }
    if (!m_address.isLoopback() && !m_settings.allowsRemoteClients) {
        return refuse("other machines could connect with the proxy's credentials. Allow that with --allow-remote");
    }
    if (m_settings.advertisedHost.empty() &&
        (m_address == QHostAddress::AnyIPv4 || m_address == QHostAddress::AnyIPv6)) {
        return refuse("clients cannot connect to a wildcard address. Set the advertised host");
    }
    if (m_settings.upstream.bootstrap.empty()) {
        return refuse("there are no bootstrap servers to forward to");
    }
    if (isUpstreamPort(m_settings.listen.port)) {
        return refuse("it is the broker's own address");
    }
    if (!m_address.isLoopback()) {
        notify({fmt::format("anyone who can reach {} uses the cluster with the proxy's credentials and network access",
                            m_settings.listen.toString())});
    }
    return {};
}

// The port of a local broker is free while that is down, and the proxy would then connect to itself.
bool ProxyServer::isUpstreamPort(std::uint16_t port) const {
    const auto isThere = [&](const Endpoint& broker) {
        const Endpoint address = mappedAddress(m_settings.upstream.resolve, broker);
        return address.port == port &&
               (addressOfHost(address.host).isLoopback() || addressOfHost(address.host) == m_address);
    };
    return std::ranges::any_of(m_settings.upstream.bootstrap, isThere) ||
           std::ranges::any_of(m_status.ports, isThere, &ProxyPort::broker);
}

Result<void> ProxyServer::listen() {
    raiseOpenFileLimit(kWantedFiles);
    return chooseAddress().and_then([this]() -> Result<void> {
        QTcpServer* listener = makeListener(this).release();
        if (!listener->listen(m_address, m_settings.listen.port)) {
            return failure(MessageId::ProxyCannotListen,
                           {m_settings.listen.toString(), listener->errorString().toStdString()});
        }
        accept(*listener, std::nullopt);
        m_status.bootstrap = {m_settings.advertisedHost.empty() ? m_settings.listen.host : m_settings.advertisedHost,
                              listener->serverPort()};
        if (m_settings.opensPortsAtStart) {
            new BrokerDiscovery(
                m_settings, [this](const Result<ClusterView>& view) { takeCluster(view); }, this);
        }
        return {};
    });
}

void ProxyServer::takeCluster(const Result<ClusterView>& view) {
    if (!view) {
        m_status.startFailure = view.error();
        notify({view.error().text()});
        return;
    }
    m_status.isReady = true;
    m_status.startFailure.reset();
    // A window has reported it already.
    if (view->metadataFailure != nullptr && !m_settings.upstream.identity->lacksMetadata()) {
        m_settings.upstream.identity->noteMissingMetadata();
        const FailureCause cause = failureCause(*view->metadataFailure);
        notify({fmt::format("forwarding to the bootstrap address, without metadata. {}. {}", cause.message,
                            cause.nextStep)});
    }
    if (const auto& snapshot = view->snapshot) {
        m_settings.upstream.identity->learn(*snapshot, snapshot->answeredBy);
        for (const BrokerInfo& broker : snapshot->brokers) {
            portFor(broker.endpoint, broker.id);
        }
        for (const TopicInfo& topic : snapshot->topics) {
            topicNames()->learn(topic.id, topic.name);
        }
    }
}

ProxyRoute ProxyServer::routeFor(const QTcpSocket& client, std::optional<std::size_t> port) const {
    const std::vector<Endpoint>& bootstrap = m_settings.upstream.bootstrap;
    if (m_settings.upstream.identity->lacksMetadata()) {
        port.reset();
    }
    const Endpoint& broker = port ? m_status.ports[*port].broker : bootstrap[m_bootstrapIndex % bootstrap.size()];
    const auto known = std::ranges::find(m_status.ports, broker, &ProxyPort::broker);
    return {nextConnectionId(),
            {client.peerAddress().toString().toStdString(), client.peerPort()},
            broker,
            known != m_status.ports.end() ? known->brokerId : -1};
}

Endpoint ProxyServer::portFor(const Endpoint& broker, std::int32_t brokerId) {
    if (const auto known = std::ranges::find(m_status.ports, broker, &ProxyPort::broker);
        known != m_status.ports.end()) {
        known->brokerId = brokerId;
        return known->advertised;
    }
    auto listener = makeListener(this);
    m_status.ports.push_back({m_status.bootstrap, broker, brokerId});
    // Steps leave the neighbouring IDs their ports, whichever broker is seen first.
    for (std::uint32_t attempt = 0; attempt < kMaxPortAttempts; ++attempt) {
        const std::uint32_t port =
            m_settings.listen.port + static_cast<std::uint32_t>(std::max(brokerId, 0) % kPortIds) + attempt * kPortStep;
        const auto wanted = static_cast<std::uint16_t>(m_settings.listen.port == 0 || port > UINT16_MAX ? 0 : port);
        if (m_status.ports.size() <= kMaxProxyPorts && !isUpstreamPort(wanted) && listener->listen(m_address, wanted)) {
            m_status.ports.back().advertised.port = listener->serverPort();
            accept(*listener.release(), m_status.ports.size() - 1);
            return m_status.ports.back().advertised;
        }
    }
    // Rather the wrong broker than a way around the proxy.
    m_status.ports.pop_back();
    notify({fmt::format("there is no free port for {}; clients are given the bootstrap port", broker.toString())});
    return m_status.bootstrap;
}

void ProxyServer::accept(QTcpServer& listener, std::optional<std::size_t> port) {
    connect(&listener, &QTcpServer::acceptError, this, [this, &listener] {
        notify({"cannot accept a connection: " + listener.errorString().toStdString()});
        QTimer::singleShot(kAcceptPause, &listener, &QTcpServer::resumeAccepting);
    });
    connect(&listener, &QTcpServer::newConnection, this, [this, &listener, port] {
        const std::size_t fileLimit = openFileLimit();
        const std::size_t max = maxConnections(fileLimit, m_status.ports.size());
        while (QTcpSocket* socket = listener.nextPendingConnection()) {
            if (m_connections.size() >= max) {
                notify({connectionLimitNotice(max, fileLimit)});
                delete socket;
                continue;
            }
            noteRunStart();
            const ProxyRoute route = routeFor(*socket, port);
            auto* connection = new ProxyConnection(socket, route, m_settings, m_policy, [this](Exchange exchange) {
                ++m_status.exchanges;
                m_status.skipped += m_publish(std::move(exchange)) ? 0 : 1;
            });
            connection->setParent(this);
            m_connections[route.id] = connection;
            ++m_status.connections;
            connect(connection, &ProxyConnection::ended, this,
                    [this, connection, id = route.id, port, tried = m_bootstrapIndex](bool hasReachedBroker) {
                        m_bootstrapIndex += !port && !hasReachedBroker && tried == m_bootstrapIndex ? 1 : 0;
                        m_connections.erase(id);
                        m_lastCloseNs = currentTime().steadyNs;
                        connection->deleteLater();
                    });
        }
    });
}

void ProxyServer::noteRunStart() {
    const StreamTime now = currentTime();
    if (!m_connections.empty() || (m_lastCloseNs && now.steadyNs - *m_lastCloseNs < kMinPauseBetweenRuns.count())) {
        return;
    }
    std::vector<std::int64_t>& starts = m_status.runStartsMs;
    if (starts.size() == kMaxRunStarts) {
        starts.erase(starts.begin());
    }
    starts.push_back(now.wallMs);
}

void ProxyServer::resume(const Exchange& paused, const FrameBytes& edited) {
    const auto found = m_connections.find(paused.connection);
    const Exchange* held = found != m_connections.end() ? found->second->paused() : nullptr;
    if (held != nullptr && held->request == paused.request) {
        found->second->resume(edited);
    }
}

void ProxyServer::notify(ProxyNotice notice) {
    if (m_status.notices.size() < kMaxNotices && std::ranges::count(m_status.notices, notice) == 0) {
        m_status.notices.push_back(std::move(notice));
    }
}

ProxyStatus ProxyServer::status() {
    ProxyStatus status = m_status;
    status.ruleHits = m_policy.faults().hits();
    status.usedUpRules = m_policy.faults().usedUp(currentTime().steadyNs);
    for (const auto& [id, connection] : m_connections) {
        status.openConnectionIds.push_back(id);
        if (const Exchange* paused = connection->paused()) {
            status.paused.push_back(*paused);
        }
    }
    return status;
}

}  // namespace brokerscope
