#pragma once

#include "core/security/security_settings.h"
#include "core/security/tls/certificate.h"
#include "core/security/tls/key_store.h"

#include <cstdio>
#include <memory>
#include <string_view>

struct ssl_ctx_st;
struct x509_store_ctx_st;

namespace brokerscope {

// The trust anchors, client certificate and options that all TLS connections to a cluster share. Any thread.
class TlsContext {
public:
    // Reads the stores, and opens the key log for appending, readable by its owner alone. Errors: BadConfig,
    // StorePassword, KeyPassword.
    static Result<std::shared_ptr<const TlsContext>> create(TlsSettings settings);

    ssl_ctx_st* get() const { return m_context.get(); }
    const TlsSettings& settings() const { return m_settings; }
    const std::vector<Certificate>& clientChain() const { return m_clientChain; }  // the leaf first; empty: none
    // Whether a server's chain passes, or verification is off. `check` has the reason of a failure.
    bool verify(x509_store_ctx_st* check) const;
    // The key to use instead of the keystore's first, if a server accepts its issuer and not the first one's. Else
    // null.
    const ClientIdentity* otherIdentityFor(const std::vector<std::string>& acceptedIssuers) const;
    // The chain that such a server gets.
    const std::vector<Certificate>& clientChainFor(const std::vector<std::string>& acceptedIssuers) const;

private:
    Result<void> setCipherSuites();
    Result<void> loadTrust();
    Result<void> loadIdentity();
    Result<void> openKeyLog();

    TlsSettings m_settings;
    std::shared_ptr<ssl_ctx_st> m_context;
    std::vector<Certificate> m_clientChain;
    std::vector<ClientIdentity> m_otherIdentities;
    std::shared_ptr<std::FILE> m_keyLog;
};

}  // namespace brokerscope
