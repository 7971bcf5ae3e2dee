#include "core/net/cluster/connection_pool.h"

#include "core/exchange/brokers/cluster_identity.h"
#include "core/exchange/brokers/node_values.h"
#include "core/net/cluster/reconnect_backoff.h"
#include "core/net/connection_ids.h"
#include "core/net/login/connection_security.h"
#include "core/schema/definitions/api_keys.h"

#include <QMetaObject>
#include <QPointer>
#include <QTimer>

#include <algorithm>

namespace brokerscope {
ConnectionPool::ConnectionPool(const SchemaRegistry& registry, ClusterSettings settings,
                               std::shared_ptr<ExchangeStore> store, QObject* parent)
    : QObject(parent), m_registry(registry), m_settings(std::move(settings)), m_store(std::move(store)) {}

ConnectionPool::~ConnectionPool() {
    for (Connection* const connection : findChildren<Connection*>(Qt::FindDirectChildrenOnly)) {
        // Closing finishes what was in flight, so that it is not missing from the store.
        connection->disconnect(this);
        connect(connection, &Connection::finished, this,
                [this](const Exchange& exchange) { m_store->append(exchange); });
        connection->close();
        delete connection;
    }
}

ConnectionPool::Entry& ConnectionPool::entryFor(const Endpoint& endpoint) {
    Entry& entry = m_entries[endpoint];
    const std::int64_t idleMs = currentTime().wallMs - entry.usedMs;
    // A login that the user has sent by hand would be lost.
    if (entry.ready && idleMs >= m_settings.maxIdle.count() && !isInFlightOn(entry.connection) && !skipsLogin()) {
        leave(std::exchange(entry, {}).connection);
    }
    if (entry.connection != nullptr) {
        return entry;
    }
    ConnectionSettings settings;
    settings.broker = endpoint;
    settings.brokerId = brokerAt(endpoint);
    settings.clientId = m_settings.clientId;
    settings.negotiate = m_settings.negotiate;
    settings.timeoutNs = std::chrono::nanoseconds(m_settings.timeout).count();
    settings.limits = m_settings.limits;
    settings.schemas = m_settings.schemas;
    settings.topicNames = m_topicNames;
    settings.security = m_settings.security;
    settings.onStep = m_settings.onStep;
    settings.nextConnectionId = nextConnectionId;
    settings.socks5 = m_settings.socks5;
    settings.identity = mustVerify(endpoint) ? m_settings.identity : nullptr;
    const Endpoint address = mappedAddress(m_settings.resolve, endpoint);
    if (address != endpoint) {
        settings.dialled = address;
    }
    entry.connection = new Connection(m_registry, std::move(settings), address, this);
    follow(endpoint, entry.connection);
    watchDialling(endpoint, entry.connection);
    // Later, so that no callback comes from within prepare() or send().
    QMetaObject::invokeMethod(entry.connection, &Connection::open, Qt::QueuedConnection);
    return entry;
}

bool ConnectionPool::skipsLogin() const {
    return m_settings.security != nullptr && m_settings.security->settings().skipsLogin;
}

// A user who skips the negotiation or the login sends the first request to a bootstrap server by hand.
bool ConnectionPool::mustVerify(const Endpoint& endpoint) const {
    const bool isManual = !m_settings.negotiate || skipsLogin();
    return m_settings.identity != nullptr && !(isManual && m_settings.identity->isBootstrap(endpoint));
}

// Here, so that no flow or planner can act on an advertised address before the cluster id is known.
void ConnectionPool::learnIdentity(const Exchange& exchange) {
    ClusterIdentity* const identity = m_settings.identity.get();
    const bool isMetadata = exchange.apiKey == api_key::kMetadata;
    if ((!isMetadata && exchange.apiKey != api_key::kDescribeCluster) || !exchange.internal || identity == nullptr ||
        identity->clusterId() || !identity->isBootstrap(exchange.broker) || failureOf(exchange) ||
        refusalOf(exchange)) {
        return;
    }
    const NodeRef body = bodyOf(responseTree(m_registry, exchange, m_settings.schemas, m_settings.limits));
    const ClusterSnapshot cluster = isMetadata ? snapshotFromMetadata(body) : snapshotFromDescribeCluster(body);
    identity->learn(cluster, exchange.broker);
    for (const BrokerInfo& broker : cluster.brokers) {
        m_brokerIds.try_emplace(broker.endpoint, broker.id);
    }
    // The open connections are unverified. Even this one may lead to another broker than the one with its address.
    std::erase_if(m_entries, [&](const auto& item) {
        const auto& [endpoint, entry] = item;
        const bool isDoubtful = endpoint != exchange.broker ||
                                (cluster.brokers.size() > 1 && soleBrokerAt(cluster.brokers, endpoint) >= 0 &&
                                 IdentityCheck::canVerifyBroker(m_registry, entry.versions.get(), m_settings.schemas));
        const bool isReplaced = entry.ready && isDoubtful && !cluster.clusterId.empty() && mustVerify(endpoint);
        if (isReplaced) {
            leave(entry.connection);
        }
        return isReplaced;
    });
}

// Retries, and an address that drops packets, end only at the timeout; users get the likely cause long before.
void ConnectionPool::watchDialling(const Endpoint& endpoint, Connection* connection) {
    static constexpr auto kAfter =
        std::chrono::ceil<std::chrono::milliseconds>(std::chrono::nanoseconds(kStalledAfterNs));
    if (m_settings.identity == nullptr || m_settings.identity->wasReached(endpoint)) {
        return;
    }
    QTimer::singleShot(kAfter, this, [this, endpoint, attempt = QPointer(connection)] {
        if (attempt != nullptr && attempt->isDialling()) {
            const auto slow =
                failure(MessageId::TimedOut, {"connecting to " + endpoint.toString(), std::to_string(kAfter.count())});
            m_settings.identity->noteFailure(endpoint, slow.error(), true);
        }
        if (const auto problems = m_settings.identity->problems();
            m_settings.onUnusableBroker && problems.contains(endpoint)) {
            m_settings.onUnusableBroker(endpoint, problems.at(endpoint).error);
        }
    });
}

TransportError ConnectionPool::explained(const Endpoint& endpoint, TransportError error) const {
    if (m_settings.identity != nullptr) {
        error.error = m_settings.identity->noteFailure(endpoint, std::move(error.error));
    }
    return error;
}

void ConnectionPool::follow(const Endpoint& endpoint, Connection* connection) {
    connect(connection, &Connection::ready, this, [this, endpoint](std::shared_ptr<const BrokerVersions> versions) {
        if (versions != nullptr) {
            auto shared = std::make_shared<BrokerVersions>(*versions);
            shared->fallbacks = m_settings.fallbacks;
            versions = std::move(shared);
        }
        connectionReady(endpoint, versions);
    });
    connect(connection, &Connection::finished, this, [this, endpoint, connection](const Exchange& exchange) {
        // A broker handles one request of a connection at a time: behind one that it does not answer, none is answered.
        const auto entry = m_entries.find(endpoint);
        if (entry != m_entries.end() && entry->second.connection == connection && entry->second.ready) {
            entry->second.usedMs = currentTime().wallMs;
            if (exchange.failure) {
                m_entries.erase(entry);
                leave(connection);
            }
        }
        learnIdentity(exchange);
        exchangeFinished(exchange);
    });
    connect(connection, &Connection::notSent, this, [this, endpoint](quint64 token, const TransportError& error) {
        answer(token, std::unexpected(explained(endpoint, error)));
    });
    connect(connection, &Connection::ended, this, [this, endpoint, connection](const TransportError& error) {
        connectionEnded(endpoint, connection, explained(endpoint, error));
    });
}

void ConnectionPool::prepare(const Endpoint& endpoint, Prepared callback) {
    Entry& entry = entryFor(endpoint);
    if (!entry.ready) {
        entry.waiting.push_back(std::move(callback));
        return;
    }
    QMetaObject::invokeMethod(
        this, [versions = entry.versions, callback = std::move(callback)] { callback(versions); },
        Qt::QueuedConnection);
}

quint64 ConnectionPool::send(const Endpoint& endpoint, OutgoingRequest request, Answered callback) {
    const quint64 token = ++m_lastToken;
    request.token = token;
    Connection* const connection = entryFor(endpoint).connection;
    m_inFlight[token] = {std::move(callback), connection};
    QMetaObject::invokeMethod(
        connection, [connection, request = std::move(request)] { connection->send(request); }, Qt::QueuedConnection);
    return token;
}

void ConnectionPool::giveUp(quint64 token, const TransportError& error) {
    const auto pending = m_inFlight.find(token);
    if (pending == m_inFlight.end()) {
        return;
    }
    Connection* const connection = pending->second.connection;
    QMetaObject::invokeMethod(
        connection, [connection, token, error] { connection->giveUp(token, error); }, Qt::QueuedConnection);
}

void ConnectionPool::connectionReady(const Endpoint& endpoint, const std::shared_ptr<const BrokerVersions>& versions) {
    Entry& entry = m_entries[endpoint];
    entry.ready = true;
    entry.usedMs = currentTime().wallMs;
    m_reached.insert(endpoint);
    if (m_settings.identity != nullptr) {
        m_settings.identity->noteReached(endpoint);
    }
    entry.versions = versions;
    for (const Prepared& callback : std::exchange(entry.waiting, {})) {
        callback(versions);
    }
}

void ConnectionPool::connectionEnded(const Endpoint& endpoint, Connection* connection, const TransportError& error) {
    std::vector<Prepared> waiting;
    const auto entry = m_entries.find(endpoint);
    if (entry != m_entries.end() && entry->second.connection == connection) {
        waiting = std::move(entry->second.waiting);
        const bool wasReady = entry->second.ready;
        m_entries.erase(entry);
        if (!wasReady && m_reached.erase(endpoint) > 0) {
            storeOutage(endpoint, error);
        }
    }
    // The address may have passed to another broker: the next connection goes by the current metadata.
    if (error.error.id == MessageId::BrokerMismatch && !m_settings.identity->isBootstrap(endpoint)) {
        m_brokerIds.erase(endpoint);
    }
    // What was handed over by queued calls and not yet taken is told by the ended machine as not sent, before this
    // deletion.
    std::erase(m_left, connection);
    connection->deleteLater();
    for (const Prepared& callback : waiting) {
        callback(std::unexpected(error));
    }
}

void ConnectionPool::storeOutage(const Endpoint& endpoint, const TransportError& error) {
    const auto now = currentTime();
    Exchange outage;
    outage.connection = nextConnectionId();
    outage.broker = endpoint;
    outage.brokerId = brokerAt(endpoint);
    outage.times.wallMs = now.wallMs;
    outage.times.sentNs = now.steadyNs;
    outage.internal = true;
    outage.failure = error;
    exchangeFinished(outage);
}

std::int32_t ConnectionPool::brokerAt(const Endpoint& endpoint) const {
    const auto named = m_brokerIds.find(endpoint);
    return named != m_brokerIds.end() ? named->second : kBootstrapNode;
}

void ConnectionPool::nameBroker(const Endpoint& endpoint, std::int32_t brokerId) {
    m_brokerIds[endpoint] = brokerId;
    if (const auto entry = m_entries.find(endpoint); entry != m_entries.end()) {
        entry->second.connection->nameBroker(brokerId);
    }
}

bool ConnectionPool::isInFlightOn(const Connection* connection) const {
    return std::ranges::any_of(m_inFlight,
                               [connection](const auto& entry) { return entry.second.connection == connection; });
}

// Called from within a signal of the connection: it is closed later.
void ConnectionPool::leave(Connection* connection) {
    m_left.push_back(connection);
    QTimer::singleShot(m_settings.timeout, connection, [this, connection] { closeWhenIdle(connection); });
    if (m_left.size() <= kMostLeft) {
        return;
    }
    const auto idle = std::ranges::find_if(m_left, [this](const Connection* left) { return !isInFlightOn(left); });
    if (idle != m_left.end()) {
        Connection* const oldest = *idle;
        m_left.erase(idle);
        QMetaObject::invokeMethod(oldest, &Connection::close, Qt::QueuedConnection);
    }
}

void ConnectionPool::closeWhenIdle(Connection* connection) {
    if (isInFlightOn(connection)) {
        QTimer::singleShot(m_settings.timeout, connection, [this, connection] { closeWhenIdle(connection); });
    } else {
        connection->close();
    }
}

void ConnectionPool::exchangeFinished(const Exchange& exchange) {
    const std::shared_ptr<const Exchange> stored = m_store->append(exchange);
    Q_EMIT this->stored(static_cast<quint64>(stored->id));
    if (exchange.token != 0) {
        answer(exchange.token, stored);
    }
}

void ConnectionPool::answer(quint64 token, const AnsweredResult& result) {
    const auto pending = m_inFlight.find(token);
    if (pending == m_inFlight.end()) {
        return;  // a late answer: whoever asked has been told already
    }
    const Answered callback = std::move(pending->second.callback);
    m_inFlight.erase(pending);
    callback(result);
}

bool ConnectionPool::isReceiving(const Endpoint& endpoint) const {
    const auto entry = m_entries.find(endpoint);
    return entry != m_entries.end() && entry->second.connection != nullptr &&
           entry->second.connection->lastReceivedNs() > currentTime().steadyNs - kStalledAfterNs / 2;
}

}  // namespace brokerscope
