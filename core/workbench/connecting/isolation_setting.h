#pragma once

#include "core/exchange/brokers/broker_versions.h"
#include "core/net/cluster/fetch_options.h"
#include "core/security/client_config.h"

namespace brokerscope {

// The configuration's isolation.level, in any case; without one ReadUncommitted. Errors: InvalidValue.
Result<IsolationLevel> isolationSetting(const ClientConfig& config);

// ReadCommitted, except for an internal topic, whose open transactions are part of what it shows, and for a broker that
// has no transactions. `versions` may be null.
IsolationLevel defaultFetchIsolation(const SchemaRegistry& registry, const SchemaChoice& choice,
                                     const BrokerVersions* versions, const std::string& topic);

}  // namespace brokerscope
