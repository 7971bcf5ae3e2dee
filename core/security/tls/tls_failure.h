#pragma once

#include "core/security/tls/tls_context.h"

#include <optional>

namespace brokerscope {

// What a TLS connection has seen by the time it fails.
struct TlsEvidence {
    std::string address;     // host:port, for messages
    std::string serverName;  // that the certificate must have
    std::vector<Certificate> chain;
    bool isCertificateRequested = false;
    std::vector<std::string> acceptedIssuers;  // of the CertificateRequest
    long verifyResult = 0;                     // X509_V_…; 0 also where verification is off
    std::optional<int> alert;                  // received
    std::string reason;                        // OpenSSL's; empty: the peer closed the connection
    ByteBuffer firstBytes;                     // up to 16 that came
    bool isAccepted = false;                   // application data came, so the peer accepted us
};

// The most specific cause that the evidence supports, with the next step.
Error explainTlsFailure(const TlsEvidence& evidence, const TlsContext& context);

}  // namespace brokerscope
