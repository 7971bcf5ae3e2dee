#pragma once

#include "core/exchange/connection/connection_decoder.h"
#include "core/net/connection_settings.h"
#include "core/net/login/sasl_session.h"
#include "core/net/sasl_login.h"
#include "core/security/tls/tls_session.h"

namespace brokerscope {

// The proxy's side of a connection to a broker: TLS, the SASL login and its renewal, and between them the client's
// bytes, unread. No socket and no clock. Not thread safe.
class UpstreamChannel {
public:
    using Sink = std::function<void(ByteView)>;

    // `logsIn` false: the SASL settings are not used. The TLS context of `settings` must be valid.
    UpstreamChannel(const SchemaRegistry& registry, ConnectionSettings settings, bool logsIn, Sink toSocket,
                    Sink toClient);

    // From the socket; none once, when it has connected.
    void receive(ByteView bytes, StreamTime now);
    // Whether send() may be called. Begins a login that is due, once no request awaits its response.
    bool prepareToSend(StreamTime now, bool hasRequestsInFlight);
    void send(ByteView bytes);
    // In place of send(), while no request awaits its response: one of the proxy's own. The client does not get the
    // response. `done` is not called after a failure().
    void request(const std::shared_ptr<const ByteBuffer>& frame, StreamTime now,
                 std::function<void(const Exchange&)> done);
    void closed();  // by the broker

    // A handshake, a login or a request() is under way.
    bool isOpening() const { return m_login != nullptr || m_onResponse || (m_tls && !m_tls->isEstablished()); }
    // No bytes will tell when sending is possible again: credentials are awaited, or the time to renew the session.
    bool needsPolling(StreamTime now) const {
        return m_login != nullptr ? m_login->awaitsCredentials()
                                  : m_session && !m_session->mayWrite(now.steadyNs, false);
    }
    const std::optional<Error>& failure() const { return m_failure; }

private:
    void receivePlaintext(ByteView bytes, StreamTime now);
    void resetOwnDecoder();
    void continueLogin(const Result<SaslLogin::Step>& step, StreamTime now);

    const SchemaRegistry& m_registry;
    ConnectionSettings m_settings;
    Sink m_toSocket;
    Sink m_toClient;
    std::optional<TlsSession> m_tls;
    bool m_needsLogin;
    std::unique_ptr<SaslLogin> m_login;
    std::unique_ptr<ConnectionDecoder> m_ownDecoder;  // of the login and of request()
    std::function<void(const Exchange&)> m_onResponse;
    std::optional<SaslSession> m_session;
    std::optional<Error> m_failure;
};

}  // namespace brokerscope
