#include "core/security/tls/tls_session.h"
#include <climits>

#include "core/security/openssl_handle.h"
#include "core/security/redaction.h"
#include "core/security/security_error.h"

#include <algorithm>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

namespace brokerscope {
namespace {

constexpr std::size_t kQuotedBytes = 16;

bool isIpAddressText(const std::string& name) {
    return OpenSslHandle<ASN1_OCTET_STRING, ASN1_OCTET_STRING_free>(a2i_IPADDRESS(name.c_str())) != nullptr;
}

void requireServerName(X509_VERIFY_PARAM* check, const std::string& name) {
    isIpAddressText(name) ? X509_VERIFY_PARAM_set1_ip_asc(check, name.c_str())
                          : X509_VERIFY_PARAM_set1_host(check, name.c_str(), name.size());
}

// Lets a session read bytes in place, without a copy. The session itself buffers an incomplete record at their end.
class BorrowedInput {
public:
    BorrowedInput(SSL* ssl, ByteView bytes) : m_ssl(ssl) {
        if (bytes.empty()) {
            return;
        }
        constexpr int kRetryAtEnd = -1;
        BIO* const input =
            BIO_new_mem_buf(bytes.data(), static_cast<int>(std::min<std::size_t>(bytes.size(), INT_MAX)));
        BIO_set_mem_eof_return(input, kRetryAtEnd);
        SSL_set0_rbio(ssl, input);
    }
    ~BorrowedInput() { SSL_set0_rbio(m_ssl, BIO_new(BIO_s_mem())); }
    BorrowedInput(const BorrowedInput&) = delete;
    BorrowedInput& operator=(const BorrowedInput&) = delete;

private:
    SSL* m_ssl;
};

}  // namespace

TlsSession::TlsSession(std::shared_ptr<const TlsContext> context, const std::string& host, std::string address)
    : m_context(std::move(context)), m_ssl(SSL_new(m_context->get()), SSL_free) {
    const TlsSettings& settings = m_context->settings();
    m_evidence.address = std::move(address);
    m_evidence.serverName = settings.serverName.empty() ? host : settings.serverName;
    const char* name = m_evidence.serverName.c_str();
    SSL* const ssl = m_ssl.get();
    SSL_set_bio(ssl, BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
    SSL_set_connect_state(ssl);
    SSL_set_cert_cb(
        ssl, [](SSL*, void* self) { return static_cast<TlsSession*>(self)->onCertificateRequest() ? 1 : 0; }, this);
    if (!isIpAddressText(m_evidence.serverName)) {
        SSL_set_tlsext_host_name(ssl, name);
    }
    if (settings.verifyHostName) {
        requireServerName(SSL_get0_param(ssl), m_evidence.serverName);
    }
}

TlsSession::TlsSession(std::shared_ptr<const TlsContext> context)
    : m_context(std::move(context)), m_ssl(SSL_new(m_context->get()), SSL_free) {
    SSL_set_ssl_method(m_ssl.get(), TLS_server_method());
    SSL_set_bio(m_ssl.get(), BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
    SSL_set_accept_state(m_ssl.get());
}

bool TlsSession::onCertificateRequest() {
    SSL* const ssl = m_ssl.get();
    m_evidence.isCertificateRequested = true;
    const STACK_OF(X509_NAME)* names = SSL_get_client_CA_list(ssl);
    for (int i = 0; i < sk_X509_NAME_num(names); ++i) {
        m_evidence.acceptedIssuers.push_back(distinguishedName(sk_X509_NAME_value(names, i)));
    }
    const ClientIdentity* other = m_context->otherIdentityFor(m_evidence.acceptedIssuers);
    if (other == nullptr) {
        return true;
    }
    SSL_certs_clear(ssl);
    return SSL_use_cert_and_key(ssl, other->chain.front().get(), other->key.get(), nullptr, 1) == 1 &&
           std::all_of(other->chain.begin() + 1, other->chain.end(),
                       [ssl](const Certificate& issuer) { return SSL_add1_chain_cert(ssl, issuer.get()) == 1; });
}

bool TlsSession::isEstablished() const {
    return SSL_is_init_finished(m_ssl.get()) == 1;
}

TlsSession::Output TlsSession::receive(ByteView bytes) {
    SSL* const ssl = m_ssl.get();
    const ByteView quoted = bytes.first(std::min(bytes.size(), kQuotedBytes - m_evidence.firstBytes.size()));
    m_evidence.firstBytes.insert(m_evidence.firstBytes.end(), quoted.begin(), quoted.end());
    m_hasBytesAfterHandshake = m_hasBytesAfterHandshake || (isEstablished() && !bytes.empty());
    ERR_clear_error();
    Output output;
    std::size_t size = 0;
    std::size_t read = 0;
    const BorrowedInput input(ssl, bytes);
    // Plaintext is shorter than its records, and at most one record is left from earlier calls.
    output.plaintext.resize(bytes.size() + SSL3_RT_MAX_PLAIN_LENGTH + 1);
    while (SSL_read_ex(ssl, output.plaintext.data() + size, output.plaintext.size() - size, &read) == 1) {
        size += read;
    }
    output.plaintext.resize(size);
    m_evidence.isAccepted = m_evidence.isAccepted || size > 0;
    // After close_notify the socket's own close follows.
    if (const int state = SSL_get_error(ssl, 0); state != SSL_ERROR_WANT_READ && state != SSL_ERROR_ZERO_RETURN) {
        output.failure = explain(false);
    }
    output.toPeer = drainBio(SSL_get_wbio(ssl));
    return output;
}

TlsSession::Output TlsSession::send(ByteView plaintext) {
    ERR_clear_error();
    Output output;
    std::size_t written = 0;
    if (SSL_write_ex(m_ssl.get(), plaintext.data(), plaintext.size(), &written) != 1) {
        output.failure = explain(false);
    }
    output.toPeer = drainBio(SSL_get_wbio(m_ssl.get()));
    return output;
}

std::optional<Error> TlsSession::explainClose() {
    // In TLS 1.3 the client finishes first, so a refusal of its certificate comes after the handshake.
    const bool isRefusal = !isEstablished() || (SSL_version(m_ssl.get()) == TLS1_3_VERSION &&
                                                m_evidence.isCertificateRequested && !m_hasBytesAfterHandshake);
    return isRefusal ? std::optional(explain(true)) : std::nullopt;
}

std::vector<Certificate> TlsSession::peerChain() const {
    std::vector<Certificate> chain;
    const STACK_OF(X509)* sent = SSL_get_peer_cert_chain(m_ssl.get());
    for (int i = 0; i < sk_X509_num(sent); ++i) {
        X509* certificate = sk_X509_value(sent, i);
        X509_up_ref(certificate);
        chain.emplace_back(certificate);
    }
    return chain;
}

Error TlsSession::explain(bool isClose) {
    if (SSL_is_server(m_ssl.get()) == 1) {
        return securityError(MessageId::TlsFailed, "TLS with a client failed: " + takeOpenSslReason(),
                             "It needs security.protocol=SSL or SASL_SSL, and must trust the proxy's certificate.")
            .error();
    }
    const unsigned long error = ERR_peek_error();
    if (!isClose && ERR_GET_LIB(error) == ERR_LIB_SSL && ERR_GET_REASON(error) >= SSL_AD_REASON_OFFSET &&
        ERR_GET_REASON(error) <= SSL_AD_REASON_OFFSET + UINT8_MAX) {
        m_evidence.alert = ERR_GET_REASON(error) - SSL_AD_REASON_OFFSET;
    }
    m_evidence.reason = isClose ? std::string() : takeOpenSslReason();
    m_evidence.chain = peerChain();
    m_evidence.verifyResult = m_context->settings().verifyCertificate ? SSL_get_verify_result(m_ssl.get()) : X509_V_OK;
    return redacted(explainTlsFailure(m_evidence, *m_context), m_context->settings().provided);
}

StepDetails TlsSession::details() const {
    const TlsSettings& settings = m_context->settings();
    StepDetails details;
    if (const SSL_CIPHER* cipher = SSL_get_current_cipher(m_ssl.get())) {
        details.emplace_back("version", SSL_get_version(m_ssl.get()));
        details.emplace_back("cipherSuite", SSL_CIPHER_standard_name(cipher));
    }
    details.emplace_back("verification", !settings.verifyCertificate ? "off"
                                         : settings.verifyHostName   ? "on"
                                                                     : "without host name");
    std::vector<std::string> chain;
    std::ranges::transform(peerChain(), std::back_inserter(chain), &Certificate::describe);
    details.emplace_back("chain", std::move(chain));
    const STACK_OF(X509)* verified = settings.verifyCertificate ? SSL_get0_verified_chain(m_ssl.get()) : nullptr;
    if (X509* anchor = sk_X509_value(verified, sk_X509_num(verified) - 1);
        anchor != nullptr && SSL_get_verify_result(m_ssl.get()) == X509_V_OK &&
        (X509_get_extension_flags(anchor) & EXFLAG_SI) == 0) {
        details.emplace_back(kMissingRootDetail, distinguishedName(X509_get_issuer_name(anchor)));
    }
    if (m_evidence.isCertificateRequested) {
        details.emplace_back("acceptedIssuers", m_evidence.acceptedIssuers);
        const std::vector<Certificate>& sent = m_context->clientChainFor(m_evidence.acceptedIssuers);
        details.emplace_back("clientCertificate", sent.empty() ? "none" : sent.front().describe());
    }
    return details;
}

Result<void> verifyServerChain(const TlsContext& context, const std::vector<ByteBuffer>& chain,
                               const std::string& host) {
    TlsEvidence evidence;
    evidence.address = evidence.serverName = host;
    const CertificateStack sent(sk_X509_new_null());
    for (const ByteBuffer& der : chain) {
        const unsigned char* at = der.data();
        if (X509* certificate = d2i_X509(nullptr, &at, static_cast<long>(der.size()))) {
            sk_X509_push(sent.get(), evidence.chain.emplace_back(certificate).get());
        }
    }
    const OpenSslHandle<X509_STORE_CTX, X509_STORE_CTX_free> check(X509_STORE_CTX_new());
    if (chain.empty() || evidence.chain.size() != chain.size() || check == nullptr ||
        X509_STORE_CTX_init(check.get(), SSL_CTX_get_cert_store(context.get()), evidence.chain.front().get(),
                            sent.get()) != 1) {
        ERR_clear_error();
        return securityError(MessageId::UntrustedCertificate, host + " sent no readable certificate",
                             "Check the server.");
    }
    X509_STORE_CTX_set_default(check.get(), "ssl_server");
    X509_VERIFY_PARAM* const parameters = X509_STORE_CTX_get0_param(check.get());
    X509_VERIFY_PARAM_set1(parameters, SSL_CTX_get0_param(context.get()));
    X509_VERIFY_PARAM_set_auth_level(parameters, SSL_CTX_get_security_level(context.get()));
    if (context.settings().verifyHostName) {
        requireServerName(parameters, host);
    }
    const bool isTrusted = context.verify(check.get());
    evidence.verifyResult = X509_STORE_CTX_get_error(check.get());
    ERR_clear_error();
    return isTrusted ? Result<void>() : std::unexpected(explainTlsFailure(evidence, context));
}

}  // namespace brokerscope
