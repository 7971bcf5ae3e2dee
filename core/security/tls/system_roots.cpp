#include "core/security/tls/system_roots.h"

// Before OpenSSL, which removes the macros that clash with its types.
#ifdef _WIN32
#include <windows.h>

#include <wincrypt.h>
#elif defined(__APPLE__)
#include <dlfcn.h>
#endif

#include <cstdlib>
#include <filesystem>
#include <openssl/err.h>
#include <openssl/ssl.h>

namespace brokerscope {
namespace {

[[maybe_unused]] void addRoot(SSL_CTX* context, const unsigned char* der, long size) {
    if (X509* certificate = d2i_X509(nullptr, &der, size)) {
        X509_STORE_add_cert(SSL_CTX_get_cert_store(context), certificate);
        X509_free(certificate);
    }
}

#ifdef _WIN32
void addPlatformRoots(SSL_CTX* context) {
    const HCERTSTORE store = CertOpenSystemStoreW(0, L"ROOT");
    if (store == nullptr) {
        return;
    }
    for (PCCERT_CONTEXT entry = nullptr; (entry = CertEnumCertificatesInStore(store, entry)) != nullptr;) {
        addRoot(context, entry->pbCertEncoded, static_cast<long>(entry->cbCertEncoded));
    }
    CertCloseStore(store, 0);
}
#elif defined(__APPLE__)
// The Keychain's anchors. The framework is loaded at run time, so that building needs no Apple SDK.
void addPlatformRoots(SSL_CTX* context) {
    using Object = const void*;
    static void* const s_security = dlopen("/System/Library/Frameworks/Security.framework/Security", RTLD_LAZY);
    const auto load = []<typename Function>(Function& function, const char* name) {
        function = reinterpret_cast<Function>(dlsym(s_security, name));
        return function != nullptr;
    };
    int (*copyAnchors)(Object*) = nullptr;
    Object (*copyData)(Object) = nullptr;
    long (*count)(Object) = nullptr;
    Object (*valueAt)(Object, long) = nullptr;
    const unsigned char* (*bytes)(Object) = nullptr;
    long (*length)(Object) = nullptr;
    void (*release)(Object) = nullptr;
    const bool isLoaded = s_security != nullptr && load(copyAnchors, "SecTrustCopyAnchorCertificates") &&
                          load(copyData, "SecCertificateCopyData") && load(count, "CFArrayGetCount") &&
                          load(valueAt, "CFArrayGetValueAtIndex") && load(bytes, "CFDataGetBytePtr") &&
                          load(length, "CFDataGetLength") && load(release, "CFRelease");
    Object anchors = nullptr;
    if (!isLoaded || copyAnchors(&anchors) != 0 || anchors == nullptr) {
        SSL_CTX_load_verify_file(context, "/etc/ssl/cert.pem");
        return;
    }
    for (long i = 0; i < count(anchors); ++i) {
        if (const Object der = copyData(valueAt(anchors, i))) {
            addRoot(context, bytes(der), length(der));
            release(der);
        }
    }
    release(anchors);
}
#else
void addPlatformRoots(SSL_CTX* context) {
    std::error_code ignored;
    if (std::filesystem::exists(X509_get_default_cert_dir(), ignored) &&
        !std::filesystem::is_empty(X509_get_default_cert_dir(), ignored)) {
        return;
    }
    // Debian and Arch, Fedora, openSUSE, Alpine.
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
