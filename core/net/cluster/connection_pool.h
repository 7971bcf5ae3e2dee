#pragma once

#include "core/exchange/exchange_store.h"
#include "core/exchange/topic_names.h"
#include "core/net/cluster/cluster_settings.h"
#include "core/net/cluster/flow.h"
#include "core/net/connection.h"

#include <QObject>

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <unordered_map>
#include <vector>

namespace brokerscope {

// One connection a broker address, opened when needed, and a new one after it ended or left a request unanswered. The
// old one stays for a late answer, for the timeout at most and with no more than kMostLeft others; one on which a
// request is still waited for is not closed. Every finished exchange goes to the store, whoever asked. Lives in the
// network thread; callbacks are called there, never from within the call that gives them.
// Where an address that was reached cannot be reached again, the store gets an exchange without bytes that says why,
// once an outage.
// With an identity in the settings, every connection is verified before it is used, except the one whose Metadata
// response sets the cluster id.
// That happens before any flow can use an advertised address. All pools of a cluster share the identity, and so does
// the window's proxy. An address that the user names has a pool of its own.
class ConnectionPool : public QObject {
    Q_OBJECT

public:
    static constexpr std::size_t kMostLeft = 8;

    using Prepared = std::function<void(const PreparedResult&)>;
    using Answered = std::function<void(const AnsweredResult&)>;

    ConnectionPool(const SchemaRegistry& registry, ClusterSettings settings, std::shared_ptr<ExchangeStore> store,
                   QObject* parent = nullptr);
    ~ConnectionPool() override;

    // Called once the connection can be used, or with the reason why it cannot.
    void prepare(const Endpoint& endpoint, Prepared callback);
    // Sends over the connection to `endpoint`; gives the request's token. Called exactly once.
    quint64 send(const Endpoint& endpoint, OutgoingRequest request, Answered callback);
    // Ends the waiting for that request: its callback gets the error.
    void giveUp(quint64 token, const TransportError& error);
    // The node behind an address became known, for exchanges that finish from now on.
    void nameBroker(const Endpoint& endpoint, std::int32_t brokerId);
    // Whether bytes have come from that address within half of kStalledAfterNs: it is slow then, and does not hang.
    bool isReceiving(const Endpoint& endpoint) const;
    const SchemaRegistry& registry() const { return m_registry; }
    const ClusterSettings& settings() const { return m_settings; }

Q_SIGNALS:
    void stored(quint64 exchangeId);

private:
    struct Entry {
        Connection* connection = nullptr;
        bool ready = false;
        std::shared_ptr<const BrokerVersions> versions;
        std::vector<Prepared> waiting;
        std::int64_t usedMs = 0;  // by the wall clock, which also runs while a laptop sleeps
    };

    Entry& entryFor(const Endpoint& endpoint);
    bool skipsLogin() const;
    bool mustVerify(const Endpoint& endpoint) const;
    void learnIdentity(const Exchange& exchange);
    void watchDialling(const Endpoint& endpoint, Connection* connection);
    TransportError explained(const Endpoint& endpoint, TransportError error) const;
    void follow(const Endpoint& endpoint, Connection* connection);
    void connectionReady(const Endpoint& endpoint, const std::shared_ptr<const BrokerVersions>& versions);
    void connectionEnded(const Endpoint& endpoint, Connection* connection, const TransportError& error);
    void exchangeFinished(const Exchange& exchange);
    void storeOutage(const Endpoint& endpoint, const TransportError& error);
    std::int32_t brokerAt(const Endpoint& endpoint) const;
    void answer(quint64 token, const AnsweredResult& result);
    void leave(Connection* connection);
    void closeWhenIdle(Connection* connection);
    bool isInFlightOn(const Connection* connection) const;

    struct InFlight {
        Answered callback;
        Connection* connection = nullptr;
    };

    const SchemaRegistry& m_registry;
    const ClusterSettings m_settings;
    std::shared_ptr<ExchangeStore> m_store;
    // What one connection is told holds for the exchanges of all.
    std::shared_ptr<TopicNames> m_topicNames = std::make_shared<TopicNames>();
    std::map<Endpoint, Entry> m_entries;
    std::map<Endpoint, std::int32_t> m_brokerIds;
    std::set<Endpoint> m_reached;  // by the last attempt to connect
    std::unordered_map<quint64, InFlight> m_inFlight;
    std::vector<Connection*> m_left;  // for late answers alone, the oldest first
    quint64 m_lastToken = 0;
};

}  // namespace brokerscope
