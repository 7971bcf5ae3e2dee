#pragma once

#include "core/workbench/config/flat_config.h"

namespace brokerscope {

// The environment of each service of a Compose file that is a Kafka client, with the override file and the .env of
// `folder`. A service whose brokers are other services is left out: only containers can resolve those names.
// Errors: BadConfig, if one of those files cannot be read.
Result<FlatConfig> composeServices(const ConfigDocument& document, const std::string& name, const std::string& folder);

}  // namespace brokerscope
