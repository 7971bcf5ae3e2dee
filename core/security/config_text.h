#pragma once

#include "core/base/error.h"
#include "core/base/strings/text_conversion.h"

#include <string>

namespace brokerscope {

inline constexpr std::size_t kMaxSecurityFileBytes = 4U << 20U;

// A whole configuration, key store, token or key log. Errors: BadConfig, also beyond `maxBytes`.
Result<std::string> readSecurityFile(const std::string& path, std::size_t maxBytes = kMaxSecurityFileBytes);

// With "~/" expanded. A relative path that does not exist is looked for in `folder`.
std::string existingPath(const std::string& path, const std::string& folder);

bool endsWithPort(std::string_view address);

// The text of a client configuration, or of a file that it names; it may also be ISO-8859-1. Errors: BadConfig.
Result<std::string> decodeConfigText(std::string_view bytes, const std::string& name);

}  // namespace brokerscope
