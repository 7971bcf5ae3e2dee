#pragma once

#include "core/base/bytes.h"

#include <memory>
#include <openssl/bio.h>
#include <openssl/crypto.h>
#include <openssl/err.h>
#include <openssl/x509.h>
#include <string>

// For the sources of core/security alone: no other header includes OpenSSL's.
namespace brokerscope {

// Keeps OpenSSL from freeing its state in exit(). Qt's threads are detached: one that has been waited for may still be
// running OpenSSL's thread destructors then. It takes effect only before the first use.
inline const int kOpenSslWithoutExitHandler = OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr);

template <typename Object, auto Free>
using OpenSslHandle = std::unique_ptr<Object, std::integral_constant<decltype(Free), Free>>;

using BioHandle = OpenSslHandle<BIO, BIO_free>;

inline void freeCertificateStack(STACK_OF(X509) * stack) {
    sk_X509_free(stack);
}
using CertificateStack = OpenSslHandle<STACK_OF(X509), freeCertificateStack>;  // it does not own its certificates

// Takes everything out of a memory BIO.
inline ByteBuffer drainBio(BIO* bio) {
    ByteBuffer bytes(BIO_ctrl_pending(bio));
    BIO_read(bio, bytes.data(), static_cast<int>(bytes.size()));
    return bytes;
}

// OpenSSL's words for this thread's first error; empties its queue.
inline std::string takeOpenSslReason() {
    const char* reason = ERR_reason_error_string(ERR_peek_error());
    ERR_clear_error();
    return reason != nullptr ? reason : "unknown error";
}

}  // namespace brokerscope
