#pragma once

#include "core/security/connection_step.h"
#include "core/security/tls/tls_failure.h"

struct ssl_st;

namespace brokerscope {

// One side of a TLS connection over memory BIOs: bytes in, bytes out. Not thread safe.
class TlsSession {
public:
    struct Output {
        ByteBuffer toPeer;
        ByteBuffer plaintext;  // what came before a failure too
        std::optional<Error> failure;
    };

    // `host` is sent as SNI unless it is an IP address; `address` is for messages.
    TlsSession(std::shared_ptr<const TlsContext> context, const std::string& host, std::string address);
    // The server side, with the identity of `context`.
    explicit TlsSession(std::shared_ptr<const TlsContext> context);
    TlsSession(const TlsSession&) = delete;
    TlsSession& operator=(const TlsSession&) = delete;

    // No bytes: starts the handshake.
    Output receive(ByteView bytes);
    // Once established. Each call makes records of its own.
    Output send(ByteView plaintext);
    // The peer closed the connection: why, if that was a refusal of the handshake.
    std::optional<Error> explainClose();

    bool isEstablished() const;
    // Version, cipher suite, verification and the peer's chain, as far as they are known.
    StepDetails details() const;

private:
    bool onCertificateRequest();
    std::vector<Certificate> peerChain() const;
    Error explain(bool isClose);

    std::shared_ptr<const TlsContext> m_context;
    std::shared_ptr<ssl_st> m_ssl;
    TlsEvidence m_evidence;
    bool m_hasBytesAfterHandshake = false;
};

// Checks a server's chain (DER, the leaf first) as a session with `host` would, where another library does the
// handshake. Errors: UntrustedCertificate, HostnameMismatch, CertificateExpired.
Result<void> verifyServerChain(const TlsContext& context, const std::vector<ByteBuffer>& chain,
                               const std::string& host);

}  // namespace brokerscope
