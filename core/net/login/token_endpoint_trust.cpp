#include "core/net/login/token_endpoint_trust.h"

#include "core/security/registry_settings.h"
#include "core/security/security_error.h"
#include "core/security/tls/client_identity_pem.h"
#include "core/security/tls/tls_session.h"

#include <QNetworkReply>
#include <QSslConfiguration>
#include <QSslKey>

namespace brokerscope {

Result<void> TokenEndpointTrust::prepare(QNetworkRequest& request, const OAuthSettings& oauth) {
    if (request.url().scheme() != u"https") {
        return {};
    }
    TlsSettings settings;
    settings.trust = {oauth.endpointCaFile, oauth.endpointCaPem, oauth.endpointCaPassword};
    settings.verifyHostName = oauth.verifyEndpointHostName;
    const auto context = TlsContext::create(std::move(settings));
    if (!context) {
        return securityError(context.error().id, context.error().arguments.front(),
                             "Check the token endpoint's truststore: https.ca.location, or ssl.truststore.location "
                             "and ssl.truststore.password in sasl.jaas.config.");
    }
    prepare(request, *context);
    return {};
}

void TokenEndpointTrust::prepare(QNetworkRequest& request, std::shared_ptr<const TlsContext> context) {
    m_context = std::move(context);
    QSslConfiguration tls = request.sslConfiguration();
    tls.setCaCertificates({});
    if (const QByteArray pem = QByteArray::fromStdString(clientIdentityPem(*m_context)); !pem.isEmpty()) {
        tls.setLocalCertificateChain(QSslCertificate::fromData(pem));
        tls.setPrivateKey(QSslKey(pem, pem.contains("BEGIN EC") ? QSsl::Ec : QSsl::Rsa));
    }
    request.setSslConfiguration(tls);
    // With HTTP/2, Qt 6.4 sends the request without waiting for the receivers of encrypted().
    request.setAttribute(QNetworkRequest::Http2AllowedAttribute, false);
}

void TokenEndpointTrust::watch(QNetworkReply& reply) {
    if (m_context == nullptr) {
        return;
    }
    QObject::connect(&reply, &QNetworkReply::sslErrors, &reply, [this, &reply](const QList<QSslError>& errors) {
        if (accepts(reply)) {
            reply.ignoreSslErrors(errors);
        }
    });
    // For a TLS backend that consults the system's roots all the same.
    QObject::connect(&reply, &QNetworkReply::encrypted, &reply, [this, &reply] {
        if (!accepts(reply)) {
            reply.abort();
        }
    });
}

bool TokenEndpointTrust::accepts(const QNetworkReply& reply) {
    std::vector<ByteBuffer> chain;
    for (const QSslCertificate& certificate : reply.sslConfiguration().peerCertificateChain()) {
        const QByteArray der = certificate.toDer();
        chain.emplace_back(der.begin(), der.end());
    }
    const auto verified = verifyServerChain(*m_context, chain, reply.url().host(QUrl::FullyEncoded).toStdString());
    m_rejection = verified ? std::string() : verified.error().arguments.front();
    return verified.has_value();
}

}  // namespace brokerscope
