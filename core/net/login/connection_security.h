#pragma once

#include "core/base/cancel_token.h"
#include "core/security/oauth_bearer.h"
#include "core/security/tls/tls_context.h"

#include <QThreadPool>

#include <chrono>
#include <future>
#include <mutex>

namespace brokerscope {

// What all connections to one cluster share to secure themselves: the TLS context and the source of credentials. Any
// thread. The destructor gives up waiting for tokens.
class ConnectionSecurity {
public:
    using PendingMechanism = std::future<Result<std::unique_ptr<SaslMechanism>>>;

    explicit ConnectionSecurity(SecuritySettings settings);
    ~ConnectionSecurity();

    const SecuritySettings& settings() const { return m_settings; }

    // Null without TLS. The first call reads the stores. Errors: as TlsContext::create().
    const Result<std::shared_ptr<const TlsContext>>& tlsContext();

    // A mechanism for one login to `host`; only with SASL. It is ready at once for passwords, and comes from a worker
    // thread for tokens and tickets. A token is used again for half of its remaining life.
    PendingMechanism newMechanism(const std::string& host, std::chrono::milliseconds timeout);

private:
    Result<std::unique_ptr<SaslMechanism>> createMechanism(const std::string& host, std::chrono::milliseconds timeout);

    const SecuritySettings m_settings;
    std::once_flag m_tlsOnce;
    Result<std::shared_ptr<const TlsContext>> m_tls;
    BearerToken m_token;  // the worker's
    std::int64_t m_reuseTokenUntilMs = 0;
    CancelToken m_cancel;
    QThreadPool m_worker;  // one thread; the last member, since it waits
};

}  // namespace brokerscope
