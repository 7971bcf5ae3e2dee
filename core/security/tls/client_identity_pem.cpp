#include "core/security/tls/client_identity_pem.h"

#include "core/security/openssl_handle.h"
#include "core/security/tls/tls_context.h"

#include <openssl/pem.h>
#include <openssl/ssl.h>

namespace brokerscope {

std::string clientIdentityPem(const TlsContext& context) {
    if (context.clientChain().empty()) {
        return {};
    }
    const BioHandle out(BIO_new(BIO_s_mem()));
    PEM_write_bio_PrivateKey_traditional(out.get(), SSL_CTX_get0_privatekey(context.get()), nullptr, nullptr, 0,
                                         nullptr, nullptr);
    for (const Certificate& certificate : context.clientChain()) {
        PEM_write_bio_X509(out.get(), certificate.get());
    }
    return std::string(asText(drainBio(out.get())));
}

}  // namespace brokerscope
