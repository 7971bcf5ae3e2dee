#pragma once

#include "core/base/error.h"
#include "core/value/draft/value_draft.h"

namespace brokerscope {

// `mechanism` is that of AlterUserScramCredentials. Nothing: it is unknown.
std::optional<std::size_t> saltedPasswordSize(std::int64_t mechanism);

// Gives an upsertion of that API a random salt, and the salted password for its mechanism and iterations (RFC 5802).
// As in Kafka, the password is UTF-8 and is not normalized. Errors: Other; they never quote the password.
Result<void> deriveScramCredential(DraftStruct& upsertion, std::string_view password);

}  // namespace brokerscope
