#include "core/security/system_roots.h"

// Before OpenSSL, which removes the macros that clash with its types.
#ifdef _WIN32
#include <windows.h>

#include <wincrypt.h>
#endif

#include <cstdlib>
#include <filesystem>
#include <openssl/err.h>
#include <openssl/ssl.h>

namespace brokerscope {
namespace {

#ifdef _WIN32
void addPlatformRoots(SSL_CTX* context) {
    const HCERTSTORE store = CertOpenSystemStoreW(0, L"ROOT");
    if (store == nullptr) {
        return;
    }
    for (PCCERT_CONTEXT entry = nullptr; (entry = CertEnumCertificatesInStore(store, entry)) != nullptr;) {
        const unsigned char* bytes = entry->pbCertEncoded;
        if (X509* certificate = d2i_X509(nullptr, &bytes, static_cast<long>(entry->cbCertEncoded))) {
            X509_STORE_add_cert(SSL_CTX_get_cert_store(context), certificate);
            X509_free(certificate);
        }
    }
    CertCloseStore(store, 0);
}
#else
void addPlatformRoots(SSL_CTX* context) {
    std::error_code ignored;
    if (std::filesystem::exists(X509_get_default_cert_dir(), ignored) &&
        !std::filesystem::is_empty(X509_get_default_cert_dir(), ignored)) {
        return;
    }
    // Debian and Arch, Fedora, openSUSE, macOS.
    for (const char* bundle : {"/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt",
                               "/etc/ssl/ca-bundle.pem", "/etc/ssl/cert.pem"}) {
        if (SSL_CTX_load_verify_file(context, bundle) == 1) {
            return;
        }
    }
}
#endif

}  // namespace

void trustSystemRoots(ssl_ctx_st* context) {
    SSL_CTX_set_default_verify_paths(context);
    if (std::getenv(X509_get_default_cert_file_env()) == nullptr &&
        std::getenv(X509_get_default_cert_dir_env()) == nullptr) {
        addPlatformRoots(context);
    }
    ERR_clear_error();
}

}  // namespace brokerscope
