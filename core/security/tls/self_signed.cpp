#include "core/security/tls/self_signed.h"

#include "core/security/openssl_handle.h"
#include "core/security/security_error.h"

#include <openssl/ec.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>
#include <random>

namespace brokerscope {
namespace {

constexpr long kSecondsPerDay = 86'400;
constexpr long kSelfSignedDays = 30;

bool addAlternativeNames(X509* certificate, const std::vector<std::string>& hosts) {
    const OpenSslHandle<GENERAL_NAMES, GENERAL_NAMES_free> names(GENERAL_NAMES_new());
    for (const std::string& host : hosts) {
        const OpenSslHandle<ASN1_OCTET_STRING, ASN1_OCTET_STRING_free> ip(a2i_IPADDRESS(host.c_str()));
        if (!host.empty()) {
            sk_GENERAL_NAME_push(names.get(), a2i_GENERAL_NAME(nullptr, nullptr, nullptr,
                                                               ip != nullptr ? GEN_IPADD : GEN_DNS, host.c_str(), 0));
        }
    }
    return X509_add1_ext_i2d(certificate, NID_subject_alt_name, names.get(), 0, X509V3_ADD_DEFAULT) == 1;
}

}  // namespace

Result<SelfSigned> makeSelfSigned(const std::vector<std::string>& hosts) {
    const OpenSslHandle<EVP_PKEY, EVP_PKEY_free> key(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"));
    const OpenSslHandle<X509, X509_free> certificate(X509_new());
    const OpenSslHandle<X509_NAME, X509_NAME_free> name(X509_NAME_new());
    const BioHandle certificateText(BIO_new(BIO_s_mem()));
    const BioHandle keyText(BIO_new(BIO_s_mem()));
    X509* const x509 = certificate.get();
    const auto* commonName = reinterpret_cast<const unsigned char*>("Brokerscope proxy");
    const bool isMade =
        key != nullptr && X509_set_version(x509, X509_VERSION_3) == 1 &&
        ASN1_INTEGER_set_uint64(X509_get_serialNumber(x509), std::uint64_t{std::random_device()()} + 1) == 1 &&
        X509_gmtime_adj(X509_getm_notBefore(x509), -kSecondsPerDay) != nullptr &&
        X509_gmtime_adj(X509_getm_notAfter(x509), kSelfSignedDays * kSecondsPerDay) != nullptr &&
        X509_NAME_add_entry_by_txt(name.get(), "CN", MBSTRING_ASC, commonName, -1, -1, 0) == 1 &&
        X509_set_subject_name(x509, name.get()) == 1 && X509_set_issuer_name(x509, name.get()) == 1 &&
        X509_set_pubkey(x509, key.get()) == 1 && addAlternativeNames(x509, hosts) &&
        X509_sign(x509, key.get(), EVP_sha256()) > 0 && PEM_write_bio_X509(certificateText.get(), x509) == 1 &&
        PEM_write_bio_PrivateKey(keyText.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr) == 1;
    if (!isMade) {
        return securityError(MessageId::BadConfig, "Cannot generate a certificate: " + takeOpenSslReason(),
                             "Give the proxy a certificate instead.");
    }
    return SelfSigned{std::string(asText(drainBio(certificateText.get()))),
                      std::string(asText(drainBio(keyText.get())))};
}

}  // namespace brokerscope
