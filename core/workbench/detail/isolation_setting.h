#pragma once

#include "core/cluster/fetch_options.h"
#include "core/security/client_config.h"

namespace brokerscope {

// The configuration's isolation.level, in any case; without one ReadUncommitted. Errors: InvalidValue.
Result<IsolationLevel> isolationSetting(const ClientConfig& config);

}  // namespace brokerscope
