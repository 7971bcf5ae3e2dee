#pragma once

#include <memory>
#include <string>
#include <vector>

struct x509_st;
struct X509_name_st;

namespace brokerscope {

// An X.509 certificate of OpenSSL; copies share it. Any thread.
class Certificate {
public:
    explicit Certificate(x509_st* owned);

    x509_st* get() const { return m_certificate.get(); }
    std::string subject() const;  // RFC 2253
    std::string issuer() const;
    std::vector<std::string> hostNames() const;  // DNS names and IP addresses; without any, the subject
    std::string validity() const;                // "2026-01-01T00:00:00Z to 2027-01-01T00:00:00Z"
    bool isValidNow() const;
    bool allowsClientAuthentication() const;
    // All of the above in one line.
    std::string describe() const;

private:
    std::shared_ptr<x509_st> m_certificate;
};

std::string distinguishedName(const X509_name_st* name);

}  // namespace brokerscope
