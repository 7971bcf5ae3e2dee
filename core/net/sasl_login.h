#pragma once

#include "core/exchange/brokers/broker_versions.h"
#include "core/exchange/exchange.h"
#include "core/security/sasl_mechanism.h"

#include <future>

namespace brokerscope {

struct ConnectionSettings;

// One authentication on one connection: the credentials, SaslHandshake, then tokens in SaslAuthenticate (KIP-152) or,
// after handshake v0, as raw frames. No socket and no clock. Borrows its arguments. Not thread safe.
// Its secrets never enter an exchange: the decoder gets a masked copy of the frame that the socket gets.
class SaslLogin {
public:
    // What the connection does next. With neither a frame nor `isDone`, it calls start() again a little later.
    struct Step {
        std::shared_ptr<const ByteBuffer> frame;
        std::shared_ptr<const ByteBuffer> masked;  // the frame for the exchange: secrets never reach the store
        bool isRawToken = false;
        bool isDone = false;
    };

    // `settings.security` has SASL. `versions` null: not asked.
    SaslLogin(const SchemaRegistry& registry, const ConnectionSettings& settings, const BrokerVersions* versions);

    Result<Step> start();
    // The exchange of the last frame, which may have failed.
    Result<Step> take(const Exchange& exchange);

    // Once done: how long the session lasts (KIP-368); 0: no limit, or not reported.
    std::int64_t lifetimeMs() const { return m_lifetimeMs; }
    bool awaitsCredentials() const { return m_mechanism == nullptr; }
    // "SaslHandshake": what a timeout would have waited for.
    std::string awaited() const;

private:
    Result<Step> takeHandshake(const NodeRef& body);
    Result<Step> takeAuthenticate(const NodeRef& body);
    Result<Step> takeChallenge(std::string_view challenge);
    Result<Step> takeExchange(const Exchange& exchange);
    Result<Step> send(const SaslToken& token);
    Result<std::shared_ptr<const ByteBuffer>> tokenFrame(const std::string& token) const;
    void report(bool ok) const;

    const SchemaRegistry& m_registry;
    const ConnectionSettings& m_settings;
    std::future<Result<std::unique_ptr<SaslMechanism>>> m_pending;
    std::unique_ptr<SaslMechanism> m_mechanism;
    std::int16_t m_handshakeVersion = 1;
    std::int16_t m_authenticateVersion = 1;
    std::vector<std::string> m_offered;
    std::vector<std::string> m_rounds;  // masked; empty until the handshake is done
    std::int64_t m_lifetimeMs = 0;
};

// The mechanisms that a SaslHandshake response lists.
std::vector<std::string> offeredMechanisms(const NodeRef& body);

}  // namespace brokerscope
