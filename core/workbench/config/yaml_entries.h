#pragma once

#include "core/base/error.h"
#include "core/base/strings/properties.h"

namespace brokerscope {

using ConfigDocument = std::vector<Property>;

// The scalars of each document, under keys such as a.b[0].c. Aliases and merge keys are expanded, and a later entry
// overrides an earlier one. Errors: BadConfig with `name` and the line, also for more than 32 levels
// or for aliases that expand without bounds. No error has any of the text.
Result<std::vector<ConfigDocument>> yamlEntries(std::string_view text, const std::string& name);

}  // namespace brokerscope
