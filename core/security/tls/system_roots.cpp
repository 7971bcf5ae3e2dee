#include "core/security/tls/system_roots.h"

// Before OpenSSL, which removes the macros that clash with its types.
#ifdef _WIN32
#include <windows.h>

#include <wincrypt.h>
#elif defined(__APPLE__)
#include <dlfcn.h>
#endif

#include "core/security/openssl_handle.h"
#include "core/security/tls/certificate.h"

#include <cstdlib>
#include <filesystem>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <span>

namespace brokerscope {
namespace {

bool areSystemRootsReplaced() {
    return std::getenv(X509_get_default_cert_file_env()) != nullptr ||
           std::getenv(X509_get_default_cert_dir_env()) != nullptr;
}

#ifdef _WIN32
// The root store lacks the roots that Windows downloads on first use, so it is asked for each chain instead.
void addPlatformRoots(SSL_CTX* /*context*/) {}

// `added` may be null. Otherwise it gets a reference that must be freed.
void addToWindowsStore(HCERTSTORE store, const X509* certificate, PCCERT_CONTEXT* added) {
    unsigned char* der = nullptr;
    if (const int size = i2d_X509(certificate, &der); size > 0) {
        CertAddEncodedCertificateToStore(store, X509_ASN_ENCODING, der, static_cast<DWORD>(size), CERT_STORE_ADD_ALWAYS,
                                         added);
    }
    OPENSSL_free(der);
}

// Null: Windows builds none. Addresses in the server's certificates are not contacted.
PCCERT_CHAIN_CONTEXT buildWindowsChain(X509_STORE_CTX* check) {
    const HCERTSTORE store = CertOpenStore(CERT_STORE_PROV_MEMORY, 0, 0, 0, nullptr);
    if (store == nullptr) {
        return nullptr;
    }
    const STACK_OF(X509)* sent = X509_STORE_CTX_get0_untrusted(check);
    for (int i = 0; i < sk_X509_num(sent); ++i) {
        addToWindowsStore(store, sk_X509_value(sent, i), nullptr);
    }
    PCCERT_CONTEXT leaf = nullptr;
    addToWindowsStore(store, X509_STORE_CTX_get0_cert(check), &leaf);
    char serverUsage[] = szOID_PKIX_KP_SERVER_AUTH;
    LPSTR usages[] = {serverUsage};
    CERT_CHAIN_PARA wanted{};
    wanted.cbSize = sizeof wanted;
    wanted.RequestedUsage = {USAGE_MATCH_TYPE_AND, {static_cast<DWORD>(std::size(usages)), usages}};
    PCCERT_CHAIN_CONTEXT chain = nullptr;
    const bool isBuilt = leaf != nullptr && CertGetCertificateChain(nullptr, leaf, nullptr, store, &wanted,
                                                                    CERT_CHAIN_DISABLE_AIA, nullptr, &chain) != 0;
    CertFreeCertificateContext(leaf);
    CertCloseStore(store, 0);
    return isBuilt ? chain : nullptr;
}

void freeWindowsChain(PCCERT_CHAIN_CONTEXT chain) {
    CertFreeCertificateChain(chain);
}

// From the server's certificate to the root. Empty: Windows does not trust it.
std::vector<Certificate> chainTrustedByWindows(X509_STORE_CTX* check) {
    std::vector<Certificate> trusted;
    const OpenSslHandle<const CERT_CHAIN_CONTEXT, freeWindowsChain> chain(buildWindowsChain(check));
    // OpenSSL checks the dates, so that an expired certificate is reported as such.
    if (chain == nullptr || (chain->TrustStatus.dwErrorStatus & ~DWORD{CERT_TRUST_IS_NOT_TIME_VALID}) != 0) {
        return trusted;
    }
    const CERT_SIMPLE_CHAIN& path = *chain->rgpChain[0];
    for (const CERT_CHAIN_ELEMENT* element : std::span(path.rgpElement, path.cElement)) {
        const unsigned char* der = element->pCertContext->pbCertEncoded;
        X509* certificate = d2i_X509(nullptr, &der, static_cast<long>(element->pCertContext->cbCertEncoded));
        if (certificate == nullptr) {
            return {};
        }
        trusted.emplace_back(certificate);
    }
    return trusted;
}

// Windows selects the path and its root. OpenSSL verifies that path, and the host name, as on every system.
bool verifyAlongChain(X509_STORE_CTX* check, const std::vector<Certificate>& chain) {
    const CertificateStack issuers(sk_X509_new_null());
    const CertificateStack roots(sk_X509_new_null());
    for (const Certificate& certificate : chain) {
        sk_X509_push(issuers.get(), certificate.get());
    }
    sk_X509_push(roots.get(), chain.back().get());
    X509_STORE_CTX_set0_untrusted(check, issuers.get());
    X509_STORE_CTX_set0_trusted_stack(check, roots.get());
    return X509_verify_cert(check) == 1;
}
#elif defined(__APPLE__)
void addRoot(SSL_CTX* context, const unsigned char* der, long size) {
    if (X509* certificate = d2i_X509(nullptr, &der, size)) {
        X509_STORE_add_cert(SSL_CTX_get_cert_store(context), certificate);
        X509_free(certificate);
    }
}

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
    if (!areSystemRootsReplaced()) {
        addPlatformRoots(context);
    }
    ERR_clear_error();
}

bool verifyWithSystemRoots(x509_store_ctx_st* check) {
#ifdef _WIN32
    if (!areSystemRootsReplaced()) {
        if (const std::vector<Certificate> chain = chainTrustedByWindows(check); !chain.empty()) {
            return verifyAlongChain(check, chain);
        }
    }
#endif
    return X509_verify_cert(check) == 1;
}

}  // namespace brokerscope
