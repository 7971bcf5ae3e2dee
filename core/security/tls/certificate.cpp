#include "core/security/tls/certificate.h"

#include "core/security/openssl_handle.h"

#include <ctime>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <openssl/x509v3.h>

namespace brokerscope {
namespace {

std::string certificateTime(const ASN1_TIME* time) {
    std::tm parts{};
    ASN1_TIME_to_tm(time, &parts);
    return fmt::format("{}-{:02}-{:02}T{:02}:{:02}:{:02}Z", parts.tm_year + 1900, parts.tm_mon + 1, parts.tm_mday,
                       parts.tm_hour, parts.tm_min, parts.tm_sec);
}

ByteView asn1Bytes(const ASN1_STRING* text) {
    return {ASN1_STRING_get0_data(text), static_cast<std::size_t>(ASN1_STRING_length(text))};
}

std::string certificateAddress(ByteView bytes) {
    if (bytes.size() != 16) {
        return fmt::format("{}", fmt::join(bytes, "."));
    }
    std::vector<int> groups;
    for (std::size_t i = 0; i < bytes.size(); i += 2) {
        groups.push_back(bytes[i] << 8 | bytes[i + 1]);
    }
    return fmt::format("{:x}", fmt::join(groups, ":"));
}

}  // namespace

std::string distinguishedName(const X509_NAME* name) {
    const BioHandle out(BIO_new(BIO_s_mem()));
    X509_NAME_print_ex(out.get(), name, 0, XN_FLAG_RFC2253 & ~ASN1_STRFLGS_ESC_MSB);
    return std::string(asText(drainBio(out.get())));
}

Certificate::Certificate(X509* owned) : m_certificate(owned, X509_free) {}

std::string Certificate::subject() const {
    return distinguishedName(X509_get_subject_name(get()));
}

std::string Certificate::issuer() const {
    return distinguishedName(X509_get_issuer_name(get()));
}

std::vector<std::string> Certificate::hostNames() const {
    const OpenSslHandle<GENERAL_NAMES, GENERAL_NAMES_free> names(
        static_cast<GENERAL_NAMES*>(X509_get_ext_d2i(get(), NID_subject_alt_name, nullptr, nullptr)));
    std::vector<std::string> hosts;
    for (int i = 0; i < sk_GENERAL_NAME_num(names.get()); ++i) {
        const GENERAL_NAME* name = sk_GENERAL_NAME_value(names.get(), i);
        if (name->type == GEN_DNS) {
            hosts.emplace_back(asText(asn1Bytes(name->d.dNSName)));
        } else if (name->type == GEN_IPADD) {
            hosts.push_back(certificateAddress(asn1Bytes(name->d.iPAddress)));
        }
    }
    return hosts.empty() ? std::vector{subject()} : hosts;
}

std::string Certificate::validity() const {
    return certificateTime(X509_get0_notBefore(get())) + " to " + certificateTime(X509_get0_notAfter(get()));
}

bool Certificate::isValidNow() const {
    return X509_cmp_timeframe(nullptr, X509_get0_notBefore(get()), X509_get0_notAfter(get())) == 0;
}

bool Certificate::allowsClientAuthentication() const {
    return (X509_get_extended_key_usage(get()) & (XKU_SSL_CLIENT | XKU_ANYEKU)) != 0;
}

std::string Certificate::describe() const {
    const std::vector<std::string> hosts = hostNames();
    const std::string names = hosts.front() == subject() ? "" : fmt::format(" for {}", fmt::join(hosts, ", "));
    return fmt::format("{}{}; issued by {}; valid {}", subject(), names, issuer(), validity());
}

}  // namespace brokerscope
