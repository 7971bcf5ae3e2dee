#pragma once

#include "app/cli/support/command_context.h"

namespace brokerscope {

// A JSON body of AlterUserScramCredentials, in which each upsertion without a salted password has got one. It is
// derived from the only line of `file`; "-" is standard input. Errors: Other, and those of draftFromJson().
Result<std::string> withScramPassword(const CommandContext& context, const std::string& body, const std::string& file);

}  // namespace brokerscope
