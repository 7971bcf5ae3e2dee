#include "core/security/tls/tls_context.h"

#include "core/base/files/output_kind.h"
#include "core/security/config_text.h"
#include "core/security/openssl_handle.h"
#include "core/security/redaction.h"
#include "core/security/security_error.h"
#include "core/security/tls/system_roots.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fmt/format.h>
#include <openssl/ssl.h>

namespace brokerscope {
namespace {

bool isStoreSet(const StoreSource& source) {
    return !source.location.empty() || !source.pem.empty();
}

std::string storeName(const StoreSource& source) {
    return source.location.empty() ? "the inline PEM text" : source.location;
}

int verifyPeerChain(X509_STORE_CTX* check, void* context) {
    return static_cast<int>(static_cast<const TlsContext*>(context)->verify(check));
}

void writeKeyLogLine(const SSL* ssl, const char* line) {
    auto* file = static_cast<std::FILE*>(SSL_CTX_get_app_data(SSL_get_SSL_CTX(ssl)));
    std::fprintf(file, "%s\n", line);
    std::fflush(file);
}

}  // namespace

Result<std::shared_ptr<const TlsContext>> TlsContext::create(TlsSettings settings) {
    const auto context = std::make_shared<TlsContext>();
    context->m_settings = std::move(settings);
    context->m_context.reset(SSL_CTX_new(TLS_client_method()), SSL_CTX_free);
    SSL_CTX* const native = context->get();
    if (native == nullptr) {
        return securityError(MessageId::BadConfig, "OpenSSL cannot start: " + takeOpenSslReason(),
                             "Check openssl.cnf.");
    }
    SSL_CTX_set_min_proto_version(native, static_cast<int>(context->m_settings.minVersion));
    SSL_CTX_set_max_proto_version(native, static_cast<int>(context->m_settings.maxVersion));
    SSL_CTX_set_options(native, SSL_OP_NO_RENEGOTIATION);
    SSL_CTX_set_verify(native, context->m_settings.verifyCertificate ? SSL_VERIFY_PEER : SSL_VERIFY_NONE, nullptr);
    SSL_CTX_set_cert_verify_callback(native, verifyPeerChain, context.get());
    // As in Java, any certificate of the truststore is an anchor, not only a root.
    X509_VERIFY_PARAM_set_flags(SSL_CTX_get0_param(native), X509_V_FLAG_PARTIAL_CHAIN);
    for (const auto step :
         {&TlsContext::setCipherSuites, &TlsContext::loadTrust, &TlsContext::loadIdentity, &TlsContext::openKeyLog}) {
        if (const auto done = (*context.*step)(); !done) {
            return std::unexpected(redacted(done.error(), context->m_settings.provided));
        }
    }
    return context;
}

Result<void> TlsContext::setCipherSuites() {
    std::string upTo12;
    std::string of13;
    for (const std::string& name : splitList(m_settings.cipherSuites, ",:")) {
        const bool isIana = name.starts_with("TLS_");
        if (isIana && name.find("_WITH_") == name.npos) {
            of13 += name + ':';
        } else if (const std::string own = isIana ? OPENSSL_cipher_name(name.c_str()) : name; own != "(NONE)") {
            upTo12 += own + ':';
        }
    }
    const bool isSet = (upTo12.empty() || SSL_CTX_set_cipher_list(get(), upTo12.c_str()) == 1) &&
                       (of13.empty() || SSL_CTX_set_ciphersuites(get(), of13.c_str()) == 1);
    ERR_clear_error();
    if (!isSet || (!m_settings.cipherSuites.empty() && upTo12.empty() && of13.empty())) {
        return securityError(MessageId::BadConfig, "ssl.cipher.suites names no suite that OpenSSL supports",
                             "See openssl ciphers -stdname.");
    }
    if (upTo12.empty() && !of13.empty()) {
        SSL_CTX_set_min_proto_version(get(), TLS1_3_VERSION);
    }
    return {};
}

Result<void> TlsContext::loadTrust() {
    if (!isStoreSet(m_settings.trust)) {
        trustSystemRoots(get());
        return {};
    }
    return loadKeyStore(m_settings.trust).and_then([this](const KeyStore& store) -> Result<void> {
        if (store.certificates.empty()) {
            return securityError(MessageId::BadConfig, "No certificate found in " + storeName(m_settings.trust),
                                 "The truststore needs the certificate of the brokers' CA.");
        }
        for (const Certificate& certificate : store.certificates) {
            X509_STORE_add_cert(SSL_CTX_get_cert_store(get()), certificate.get());
        }
        return {};
    });
}

bool TlsContext::verify(x509_store_ctx_st* check) const {
    if (!m_settings.verifyCertificate) {
        return true;
    }
    if (isStoreSet(m_settings.trust)) {
        return X509_verify_cert(check) == 1;
    }
    return verifyWithSystemRoots(check);
}

Result<void> TlsContext::loadIdentity() {
    const bool isKeyApart = isStoreSet(m_settings.key);
    if (!isStoreSet(m_settings.identity) && !isKeyApart) {
        return {};
    }
    const auto identity =
        loadKeyStore(m_settings.identity, isKeyApart ? std::nullopt : std::optional(m_settings.key.password));
    const auto keyStore = identity && isKeyApart ? loadKeyStore(m_settings.key, m_settings.key.password) : identity;
    if (!keyStore) {
        return std::unexpected(keyStore.error());
    }
    if (keyStore->key == nullptr) {
        return securityError(MessageId::BadConfig,
                             "No private key found in " + storeName(isKeyApart ? m_settings.key : m_settings.identity),
                             "Use a keystore with a key, or set ssl.key.location.");
    }
    m_clientChain = chainOfKey(keyStore->key.get(), identity->certificates);
    m_otherIdentities = identity->otherIdentities;
    if (m_clientChain.empty()) {
        return securityError(
            MessageId::BadConfig, "No client certificate matches the private key",
            "Check ssl.keystore.location (librdkafka: ssl.certificate.location) and ssl.key.location.");
    }
    bool isTaken = SSL_CTX_use_cert_and_key(get(), m_clientChain.front().get(), keyStore->key.get(), nullptr, 1) == 1;
    for (std::size_t i = 1; i < m_clientChain.size(); ++i) {
        isTaken = isTaken && SSL_CTX_add1_chain_cert(get(), m_clientChain[i].get()) == 1;
    }
    if (!isTaken) {
        return securityError(MessageId::BadConfig, "OpenSSL rejected the client certificate: " + takeOpenSslReason(),
                             "Use a certificate with a stronger key or signature.");
    }
    return {};
}

const ClientIdentity* TlsContext::otherIdentityFor(const std::vector<std::string>& acceptedIssuers) const {
    const auto isAccepted = [&acceptedIssuers](const std::vector<Certificate>& chain) {
        return std::ranges::find_first_of(chain, acceptedIssuers, {}, &Certificate::issuer) != chain.end() &&
               chain.front().allowsClientAuthentication();
    };
    const auto other = std::ranges::find_if(m_otherIdentities, isAccepted, &ClientIdentity::chain);
    return other == m_otherIdentities.end() || isAccepted(m_clientChain) ? nullptr : &*other;
}

const std::vector<Certificate>& TlsContext::clientChainFor(const std::vector<std::string>& acceptedIssuers) const {
    const ClientIdentity* other = otherIdentityFor(acceptedIssuers);
    return other != nullptr ? other->chain : m_clientChain;
}

Result<void> TlsContext::openKeyLog() {
    const std::string& path = m_settings.keyLogFile;
    if (path.empty()) {
        return {};
    }
    if (const auto allowed = checkReplaceable(path, kKeyLogOutput); !allowed) {
        return securityError(MessageId::BadConfig, "Key log: " + allowed.error().text(), "Choose another name.");
    }
    std::FILE* file = std::fopen(path.c_str(), "a");
    std::error_code error(file == nullptr ? errno : 0, std::generic_category());
    if (file != nullptr) {
        m_keyLog.reset(file, std::fclose);
        if (std::filesystem::is_regular_file(path, error)) {
            std::filesystem::permissions(path, std::filesystem::perms::owner_read | std::filesystem::perms::owner_write,
                                         error);
        }
    }
    if (error) {
        return securityError(MessageId::BadConfig,
                             fmt::format("Cannot write the key log {}: {}", path, error.message()),
                             "Check the path and its permissions.");
    }
    SSL_CTX_set_app_data(get(), file);
    SSL_CTX_set_keylog_callback(get(), writeKeyLogLine);
    return {};
}

}  // namespace brokerscope
