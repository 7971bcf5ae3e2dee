#include "core/proxy/upstream_channel.h"

#include "core/net/login/connection_security.h"

namespace brokerscope {

UpstreamChannel::UpstreamChannel(const SchemaRegistry& registry, ConnectionSettings settings, bool logsIn,
                                 Sink toSocket, Sink toClient)
    : m_registry(registry)
    , m_settings(std::move(settings))
    , m_toSocket(std::move(toSocket))
    , m_toClient(std::move(toClient))
    , m_needsLogin(logsIn && m_settings.security != nullptr && m_settings.security->settings().sasl) {
    if (const auto context = m_settings.security != nullptr ? *m_settings.security->tlsContext() : nullptr) {
        m_tls.emplace(context, m_settings.broker.host, m_settings.broker.toString());
    }
}

void UpstreamChannel::receive(ByteView bytes, StreamTime now) {
    if (!m_tls) {
        receivePlaintext(bytes, now);
        return;
    }
    const TlsSession::Output output = m_tls->receive(bytes);
    m_toSocket(output.toPeer);
    receivePlaintext(output.plaintext, now);
    m_failure = m_failure ? m_failure : output.failure;
}

void UpstreamChannel::receivePlaintext(ByteView bytes, StreamTime now) {
    if (bytes.empty() || m_failure) {
        return;
    }
    if (m_login == nullptr && !m_onResponse) {
        m_toClient(bytes);
        return;
    }
    m_ownDecoder->responseBytes(bytes, now);
    if (const auto exchanges = m_ownDecoder->take(); exchanges.empty()) {
        m_failure = m_ownDecoder->brokenResponses();
    } else if (m_onResponse) {
        std::exchange(m_onResponse, nullptr)(exchanges.back());
    } else {
        continueLogin(m_login->take(exchanges.back()), now);
    }
}

void UpstreamChannel::resetOwnDecoder() {
    m_ownDecoder = std::make_unique<ConnectionDecoder>(
        m_registry, ConnectionFacts{{}, m_settings.broker, -1, m_settings.limits, m_settings.schemas, nullptr});
}

void UpstreamChannel::request(const std::shared_ptr<const ByteBuffer>& frame, StreamTime now,
                              std::function<void(const Exchange&)> done) {
    resetOwnDecoder();
    m_ownDecoder->requestFrame(frame, {.token = 1}, now);
    m_onResponse = std::move(done);
    send(*frame);
}

bool UpstreamChannel::prepareToSend(StreamTime now, bool hasRequestsInFlight) {
    if (m_failure || m_onResponse || (m_tls && !m_tls->isEstablished())) {
        return false;
    }
    const bool isExpiring = m_session && !m_session->mayWrite(now.steadyNs, false);
    if (m_login == nullptr &&
        (m_needsLogin || (isExpiring && !hasRequestsInFlight && now.steadyNs >= m_session->renewAtNs()))) {
        m_needsLogin = false;
        m_login = std::make_unique<SaslLogin>(m_registry, m_settings, nullptr);
        resetOwnDecoder();
    }
    if (m_login != nullptr && m_login->awaitsCredentials()) {
        continueLogin(m_login->start(), now);
    }
    return !m_failure && m_login == nullptr && !isExpiring;
}

void UpstreamChannel::continueLogin(const Result<SaslLogin::Step>& step, StreamTime now) {
    if (!step) {
        m_failure = step.error();
        return;
    }
    if (step->frame != nullptr) {
        m_ownDecoder->requestFrame(step->masked != nullptr ? step->masked : step->frame, {.token = 1}, now);
        send(*step->frame);
    }
    if (step->isDone) {
        const std::int64_t lifetimeMs = m_login->lifetimeMs();
        m_session = lifetimeMs > 0 ? std::optional(SaslSession(now.steadyNs, lifetimeMs)) : std::nullopt;
        m_login.reset();
    }
}

void UpstreamChannel::send(ByteView bytes) {
    if (!m_tls) {
        m_toSocket(bytes);
        return;
    }
    const TlsSession::Output output = m_tls->send(bytes);
    m_toSocket(output.toPeer);
    m_failure = m_failure ? m_failure : output.failure;
}

void UpstreamChannel::closed() {
    if (!m_failure && m_tls) {
        m_failure = m_tls->explainClose();
    }
    if (!m_failure && (m_login != nullptr || m_onResponse)) {
        const char* when = m_login != nullptr ? "during the SASL login"
                                              : "at a look-up of the proxy; the listener may require a SASL login";
        m_failure = {MessageId::ConnectionClosed, {m_settings.broker.toString(), when}, {}, {}};
    }
}

}  // namespace brokerscope
