#pragma once

#include "core/net/cluster/cluster_settings.h"
#include "core/security/client_config.h"
#include "core/security/security_settings.h"

namespace brokerscope {

// Addresses separated by commas or blanks. Each may have a listener prefix (SASL_SSL://), which selects nothing, and
// may lack the port (9092). Errors: InvalidValue.
Result<std::vector<Endpoint>> parseBootstrapServers(std::string_view text);

// For ClusterSettings::security. The stores are read at the first connection. Errors: BadConfig, also for a login
// without TLS where `bootstrap`, as written, has an SSL prefix.
Result<std::shared_ptr<ConnectionSecurity>> connectionSecurity(const ClientConfig& config, std::string_view bootstrap,
                                                               const std::string& keyLogFile = {});

// Those of PLAINTEXT where there is no security.
const SecuritySettings& securityOf(const ClusterSettings& settings);

// "SASL_SSL"
std::string_view securityProtocolName(const SecuritySettings& settings);

}  // namespace brokerscope
