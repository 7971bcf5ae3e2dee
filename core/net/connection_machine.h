#pragma once

#include "core/exchange/connection/connection_decoder.h"
#include "core/net/byte_layer.h"
#include "core/net/connection_events.h"
#include "core/net/connection_settings.h"
#include "core/net/identity_check.h"
#include "core/net/login/sasl_session.h"
#include "core/net/sasl_login.h"
#include "core/net/version_negotiation.h"

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

namespace brokerscope {

// One connection to a broker as a state machine: events and times in, commands out. No socket and no clock in it.
//
//   Idle -Open-> Opening -SocketConnected-> Layers -ready-> Negotiating -ApiVersions-> LoggingIn
//        -> Verifying (IdentityCheck, once the cluster id is known) -> Ready -> Ended
//
// Requests sent before Ready wait. After it they are written at once (pipelining); answers come as Finished in the
// order in which the broker gives them. A peer that closes, breaks the framing or is not Kafka ends the connection and
// every request on it, each with its reason. While negotiating a closed connection is opened again
// (VersionNegotiation). A SASL session is renewed within Ready, and requests wait for that (SaslSession). Not thread
// safe.
class ConnectionMachine {
public:
    ConnectionMachine(const SchemaRegistry& registry, ConnectionSettings settings);

    std::vector<ConnectionCommand> handle(const ConnectionEvent& event, StreamTime now);

    // The node behind the connection became known, for exchanges that finish from now on.
    void nameBroker(std::int32_t brokerId);

    bool isDialling() const { return m_state == State::Opening; }
    bool isReady() const { return m_state == State::Ready; }
    bool hasEnded() const { return m_state == State::Ended; }
    std::int64_t lastReceivedNs() const { return m_receivedNs; }  // -1: no byte has come

private:
    enum class State : std::uint8_t { Idle, Opening, Layers, Negotiating, LoggingIn, Verifying, Ready, Ended };

    struct Queued {
        OutgoingRequest request;
        std::int64_t queuedNs = 0;
        std::shared_ptr<const ByteBuffer> masked = {};  // stands for the frame in its exchange
    };
    struct Unwritten {
        std::uint64_t token = 0;
        std::uint64_t plainEnd = 0;      // position after the request, before the layers
        std::uint64_t end = UINT64_MAX;  // the same in the socket's stream, once it is there
    };

    void on(const connection_event::Open&);
    void on(const connection_event::SocketConnected&);
    void on(const connection_event::SocketFailed& event);
    void on(const connection_event::Received& event);
    void on(const connection_event::Written& event);
    void on(const connection_event::PeerClosed&);
    void on(const connection_event::TimerExpired& event);
    void on(const connection_event::Send& event);
    void on(const connection_event::GiveUp& event);
    void on(const connection_event::Close&);

    void openSocket();
    void apply(LayerOutput output);
    void writeOn();
    void layersReady();
    void askVersions();
    void versionsAnswered(const Exchange& exchange);
    void negotiated(std::shared_ptr<const BrokerVersions> versions);
    void beginLogin();
    void continueLogin(const Result<SaslLogin::Step>& step);
    TransportError loginFailure(const Error& error, bool isRenewal) const;
    void verifyPeer();
    void continueVerifying(const IdentityCheck::Step& step);
    void becomeReady();
    void writeQueued();
    void report(ConnectionStep step, StepDetails details = {}) const;
    void write(Queued queued);
    void deliverFinished();
    void tellFinished(Exchange exchange);
    void stopWaiting(std::uint64_t token);
    bool extendTimeout(std::uint64_t token);
    bool failIfBroken();
    void end(const TransportError& error);
    static TransportError timedOut(std::string what, std::int64_t afterMs);
    std::string nameFor(const OutgoingRequest& request) const;

    const SchemaRegistry& m_registry;
    ConnectionSettings m_settings;
    State m_state = State::Idle;
    StreamTime m_now;
    std::vector<ConnectionCommand> m_commands;
    std::unique_ptr<ConnectionDecoder> m_decoder;  // of the present socket
    LayerStack m_layers;
    PacedWrites m_writes;
    VersionNegotiation m_negotiation;
    std::shared_ptr<const BrokerVersions> m_versions;
    std::optional<IdentityCheck> m_check;
    std::unique_ptr<SaslLogin> m_login;    // null: none is under way
    std::optional<SaslSession> m_session;  // nothing: it has no end
    bool m_isFollowed = false;             // the next request belongs to the last write
    std::uint64_t m_plainAdded = 0;        // bytes given to m_writes
    std::uint64_t m_plainTaken = 0;
    std::deque<Queued> m_queue;
    std::deque<Unwritten> m_unwritten;
    struct Patience {
        std::int64_t milliseconds = 0;
        std::string what;                 // whose response is awaited
        std::uint64_t receivedBytes = 0;  // m_receivedBytes when the timer was started
    };
    std::unordered_map<std::uint64_t, Patience> m_patience;  // by token
    std::uint64_t m_socketBytes = 0;                         // handed to the present socket
    std::uint64_t m_receivedBytes = 0;                       // since it is ready
    std::int64_t m_receivedNs = -1;
    std::int64_t m_openedNs = -1;
    std::int64_t m_connectNs = -1;  // duration from Open to Ready
    bool m_hasWanted = false;       // a request that is not internal was written
    std::int32_t m_nextCorrelationId = 1;
};

}  // namespace brokerscope
