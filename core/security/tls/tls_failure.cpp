#include "core/security/tls/tls_failure.h"

#include "core/base/hex.h"
#include "core/security/security_error.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <openssl/ssl.h>

namespace brokerscope {
namespace {

std::string peerReaction(const TlsEvidence& evidence) {
    if (evidence.alert) {
        return fmt::format("alert {}, {}", *evidence.alert, SSL_alert_desc_string_long(*evidence.alert));
    }
    return evidence.reason.empty() ? "it closed the connection" : evidence.reason;
}

const Certificate* firstOutsideValidity(const std::vector<Certificate>& chain) {
    const auto found = std::ranges::find(chain, false, &Certificate::isValidNow);
    return found == chain.end() ? nullptr : &*found;
}

std::unexpected<Error> explainServerCertificate(const TlsEvidence& evidence, const TlsSettings& settings) {
    const long result = evidence.verifyResult;
    if (result == X509_V_ERR_HOSTNAME_MISMATCH || result == X509_V_ERR_IP_ADDRESS_MISMATCH) {
        return securityError(MessageId::HostnameMismatch,
                             fmt::format("The certificate of {} is for {}, not {}", evidence.address,
                                         fmt::join(evidence.chain.front().hostNames(), ", "), evidence.serverName),
                             "Connect by one of its names, with an address mapping (--resolve) if needed, or turn the "
                             "check off with an empty ssl.endpoint.identification.algorithm.");
    }
    if (result == X509_V_ERR_CERT_HAS_EXPIRED || result == X509_V_ERR_CERT_NOT_YET_VALID) {
        const Certificate* invalid = firstOutsideValidity(evidence.chain);
        return securityError(
            MessageId::CertificateExpired,
            invalid == nullptr
                ? fmt::format("The trusted CA {} is expired or not valid yet", evidence.chain.back().issuer())
                : fmt::format("The certificate {} of {} is only valid {}", invalid->subject(), evidence.address,
                              invalid->validity()),
            "Renew it, or check this machine's clock.");
    }
    const std::string anchors = !settings.trust.location.empty() ? settings.trust.location
                                : settings.trust.pem.empty()     ? "the system truststore"
                                                                 : "the inline PEM text";
    return securityError(
        MessageId::UntrustedCertificate,
        fmt::format("The certificate of {} chains to the issuer {} and cannot be verified against {} ({})",
                    evidence.address, evidence.chain.back().issuer(), anchors, X509_verify_cert_error_string(result)),
        "Set ssl.truststore.location (librdkafka: ssl.ca.location) to that CA's certificate.");
}

std::unexpected<Error> explainClientCertificate(const TlsEvidence& evidence, const std::vector<Certificate>& chain) {
    const std::string issuers =
        evidence.acceptedIssuers.empty()
            ? std::string()
            : fmt::format(" The broker accepts: {}.", fmt::join(evidence.acceptedIssuers, "; "));
    if (chain.empty()) {
        return securityError(
            MessageId::ClientCertificateRequired,
            fmt::format("{} requires a client certificate ({})", evidence.address, peerReaction(evidence)),
            "Set ssl.keystore.location (librdkafka: ssl.certificate.location and ssl.key.location)." + issuers);
    }
    const std::string refused = fmt::format("{} rejected the client certificate {} ({})", evidence.address,
                                            chain.front().subject(), peerReaction(evidence));
    if (const Certificate* invalid = firstOutsideValidity(chain)) {
        return securityError(MessageId::ClientCertificateExpired,
                             fmt::format("{}: {} is only valid {}", refused, invalid->subject(), invalid->validity()),
                             "Renew it, or check this machine's clock.");
    }
    if (!chain.front().allowsClientAuthentication()) {
        return securityError(MessageId::ClientCertificateRejected,
                             refused + ": its extended key usage lacks clientAuth",
                             "Use a certificate that was issued for clients.");
    }
    const bool isIssuerNamed = std::ranges::any_of(chain, [&evidence](const Certificate& certificate) {
        return std::ranges::count(evidence.acceptedIssuers, certificate.issuer()) > 0;
    });
    if (!isIssuerNamed && !issuers.empty()) {
        return securityError(
            MessageId::ClientCertificateRejected,
            fmt::format("{}: the broker does not list its issuer {}", refused, chain.back().issuer()),
            "Add the intermediate certificates to the keystore, or use a certificate of an accepted CA." + issuers);
    }
    return securityError(MessageId::ClientCertificateRejected, refused,
                         "Check the broker's truststore and revocation settings.");
}

std::unexpected<Error> explainHandshake(const TlsEvidence& evidence, const TlsSettings& settings) {
    const bool isTls = !evidence.firstBytes.empty() && evidence.firstBytes[0] >= SSL3_RT_CHANGE_CIPHER_SPEC &&
                       evidence.firstBytes[0] <= SSL3_RT_APPLICATION_DATA;
    if (!isTls) {
        const std::string reaction = evidence.firstBytes.empty()
                                         ? "closed the connection at the TLS ClientHello"
                                         : "responded to the TLS ClientHello with " + toHex(evidence.firstBytes);
        return securityError(MessageId::TlsNotOffered, evidence.address + ' ' + reaction,
                             "This listener probably has no TLS: set security.protocol to PLAINTEXT or SASL_PLAINTEXT, "
                             "or use the TLS port.");
    }
    if (evidence.alert == SSL_AD_PROTOCOL_VERSION || evidence.reason == "unsupported protocol") {
        const auto minor = [](TlsVersion version) { return version == TlsVersion::V12 ? 2 : 3; };
        const std::string offered =
            settings.minVersion == settings.maxVersion ? fmt::format("1.{}", minor(settings.minVersion)) : "1.2 or 1.3";
        return securityError(
            MessageId::TlsVersion,
            fmt::format("{} does not accept TLS {} ({})", evidence.address, offered, peerReaction(evidence)),
            "Compare ssl.enabled.protocols with the listener's. Versions below 1.2 are not supported.");
    }
    return securityError(MessageId::TlsFailed,
                         fmt::format("TLS with {} failed: {}", evidence.address, peerReaction(evidence)),
                         "Compare ssl.cipher.suites with the listener's, and check any proxy in between.");
}

}  // namespace

Error explainTlsFailure(const TlsEvidence& evidence, const TlsContext& context) {
    if (evidence.verifyResult != X509_V_OK && !evidence.chain.empty()) {
        return explainServerCertificate(evidence, context.settings()).error();
    }
    // Which alert a missing certificate gets depends on the JDK and the TLS version; the request is the evidence.
    if (evidence.isCertificateRequested && !evidence.isAccepted && (evidence.alert || evidence.reason.empty())) {
        return explainClientCertificate(evidence, context.clientChainFor(evidence.acceptedIssuers)).error();
    }
    return explainHandshake(evidence, context.settings()).error();
}

}  // namespace brokerscope
