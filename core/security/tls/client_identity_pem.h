#pragma once

#include <string>

namespace brokerscope {

class TlsContext;

// The client's key and certificate chain as PEM, for another TLS library; empty: it has none.
std::string clientIdentityPem(const TlsContext& context);

}  // namespace brokerscope
