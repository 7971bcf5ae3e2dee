#pragma once

#include "core/security/sasl_mechanism.h"
#include "core/security/security_settings.h"

namespace brokerscope {

// Kerberos for the service `settings.service`@`host` (RFC 4752), without a security layer. Waits for the KDC, so call
// it in a worker thread; the mechanism itself does not wait. Errors: Kerberos.
Result<std::unique_ptr<SaslMechanism>> gssapiMechanism(const KerberosSettings& settings, const std::string& host);

}  // namespace brokerscope
