#pragma once

#include "core/security/client_config.h"
#include "core/workbench/connecting/profile.h"

namespace brokerscope {

// Keeps a profile's login from an address that is not the profile's. `config` is the profile's configuration, and
// `overrides` has what -b, -X and --config gave. If those have another address, the login is removed from `config` and
// from the profile's list of secrets; so is that of the schema registry, if they have another one. `selection` is the
// application's profile that applies to the profile's file. Errors: BadConfig, if they have no login of their own and
// may need one.
Result<void> confineLogin(Profile& profile, ClientConfig& config, const ClientConfig& overrides,
                          const std::string& selection);

}  // namespace brokerscope
