#pragma once

#include "app/cli/support/command_context.h"
#include "core/workbench/connecting/profile.h"

namespace brokerscope {

// Adds the secrets that the profile lists: from the keychain, else by asking on a terminal, without
// echo. Errors: BadConfig.
Result<void> addProfileSecrets(const CommandContext& context, const Profile& profile, ClientConfig& config);

// The profile's proxy as --socks5 takes it, with its password from the same sources; empty: none.
Result<std::string> profileSocks5(const CommandContext& context, const Profile& profile);

}  // namespace brokerscope
