#pragma once

struct ssl_ctx_st;
struct x509_store_ctx_st;

namespace brokerscope {

// Trusts the system's root certificates: the anchors of macOS, or the bundle of the Linux distribution. A packaged
// OpenSSL does not know where those are. SSL_CERT_FILE and SSL_CERT_DIR replace them, on Windows too.
void trustSystemRoots(ssl_ctx_st* context);

// X509_verify_cert() for a context that trusts those roots. Windows builds the chain first, and blocks while it
// downloads a root that it has not used before.
bool verifyWithSystemRoots(x509_store_ctx_st* check);

}  // namespace brokerscope
