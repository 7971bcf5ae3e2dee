#include "core/net/login/connection_security.h"

#include "core/base/hex.h"
#include "core/net/login/gssapi_mechanism.h"
#include "core/net/login/token_sources.h"
#include "core/security/digest.h"
#include "core/security/msk_iam.h"
#include "core/security/redaction.h"
#include "core/security/scram.h"
#include "core/security/security_error.h"

#include <QDateTime>

namespace brokerscope {
namespace {

// The end of a token is not always known; the connections that open together still share one.
constexpr std::int64_t kOpaqueTokenReuseMs = 1000;

}  // namespace

ConnectionSecurity::ConnectionSecurity(SecuritySettings settings) : m_settings(std::move(settings)) {
    m_worker.setMaxThreadCount(1);
}

ConnectionSecurity::~ConnectionSecurity() {
    m_cancel.cancel();
    m_worker.clear();
}

const Result<std::shared_ptr<const TlsContext>>& ConnectionSecurity::tlsContext() {
    std::call_once(m_tlsOnce, [this] { m_tls = m_settings.tls ? TlsContext::create(*m_settings.tls) : nullptr; });
    return m_tls;
}

ConnectionSecurity::PendingMechanism ConnectionSecurity::newMechanism(const std::string& host,
                                                                      std::chrono::milliseconds timeout) {
    const auto task = std::make_shared<std::packaged_task<Result<std::unique_ptr<SaslMechanism>>()>>(
        [this, host, timeout]() -> Result<std::unique_ptr<SaslMechanism>> {
            auto created = createMechanism(host, timeout);
            if (!created) {
                return std::unexpected(redacted(created.error(), m_settings.sasl->provided));
            }
            return redacted(std::move(*created), m_settings.sasl->provided);
        });
    PendingMechanism mechanism = task->get_future();
    if (m_settings.sasl->password.empty()) {
        m_worker.start([task] { (*task)(); });
    } else {
        (*task)();
    }
    return mechanism;
}

Result<std::unique_ptr<SaslMechanism>> ConnectionSecurity::createMechanism(const std::string& host,
                                                                           std::chrono::milliseconds timeout) {
    const SaslSettings& sasl = *m_settings.sasl;
    const TokenWait wait{timeout, m_cancel};
    if (sasl.kind == SaslKind::Plain) {
        return plainMechanism(sasl.username, sasl.password);
    }
    if (sasl.kind == SaslKind::Gssapi) {
        return gssapiMechanism(sasl.kerberos, host);
    }
    if (sasl.kind == SaslKind::AwsMskIam) {
        return awsRegion(sasl.aws.region, host).and_then([&](const std::string& region) {
            return obtainAwsCredentials(sasl.aws, wait).transform([&](const AwsCredentials& credentials) {
                return mskIamMechanism(credentials, region, host, QDateTime::currentMSecsSinceEpoch());
            });
        });
    }
    if (sasl.kind != SaslKind::OAuthBearer) {
        const std::string nonce = toHex(secureRandomBytes(18));
        if (nonce.empty()) {
            return securityError(MessageId::BadConfig, "OpenSSL cannot generate random numbers for SCRAM",
                                 "Check openssl.cnf.");
        }
        return scramMechanism(sasl, nonce);
    }
    if (QDateTime::currentMSecsSinceEpoch() >= m_reuseTokenUntilMs) {
        auto token = obtainBearerToken(sasl, host, wait);
        if (!token) {
            return std::unexpected(token.error());
        }
        m_token = std::move(*token);
        const std::int64_t now = QDateTime::currentMSecsSinceEpoch();
        m_reuseTokenUntilMs = now + (m_token.expiresAtMs ? (*m_token.expiresAtMs - now) / 2 : kOpaqueTokenReuseMs);
    }
    return oauthBearerMechanism(m_token, sasl.oauth);
}

}  // namespace brokerscope
