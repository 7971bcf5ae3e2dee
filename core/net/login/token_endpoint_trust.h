#pragma once

#include "core/security/tls/tls_context.h"

class QNetworkReply;
class QNetworkRequest;

namespace brokerscope {

// Verifies an HTTPS token endpoint or registry with the code that verifies brokers. Qt gets no trust anchors, so it
// fails every handshake, before it sends the request, unless this class accepts the certificate. In the thread of the
// reply.
class TokenEndpointTrust {
public:
    // Reads the truststore, for an https URL alone. Errors: BadConfig, StorePassword.
    Result<void> prepare(QNetworkRequest& request, const OAuthSettings& oauth);
    // The same with a context of the caller's, whose client certificate is offered.
    void prepare(QNetworkRequest& request, std::shared_ptr<const TlsContext> context);
    // This object must outlive the reply.
    void watch(QNetworkReply& reply);

    // Why the certificate was rejected; empty if it was not.
    const std::string& rejection() const { return m_rejection; }

private:
    bool accepts(const QNetworkReply& reply);

    std::shared_ptr<const TlsContext> m_context;
    std::string m_rejection;
};

}  // namespace brokerscope
