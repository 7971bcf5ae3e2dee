#pragma once

struct ssl_ctx_st;

namespace brokerscope {

// Trusts the system's root certificates: Windows' root store, or the bundle of macOS or of the Linux distribution. A
// packaged OpenSSL does not know where those are. SSL_CERT_FILE and SSL_CERT_DIR replace them.
void trustSystemRoots(ssl_ctx_st* context);

}  // namespace brokerscope
