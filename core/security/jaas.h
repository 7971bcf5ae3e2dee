#pragma once

#include "core/base/error.h"

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace brokerscope {

// The value of sasl.jaas.config:
//   entry = module flag *( name "=" value ) ";"      flag = required | requisite | sufficient | optional, in any case
//   value = word, or text in single or double quotes with backslash and octal escapes
// Comments, /* */ and //, may stand between these. Unlike Java, a missing ";" and an unquoted number are accepted.
struct JaasEntry {
    std::string module;
    std::vector<std::pair<std::string, std::string>> options;
};

// Errors: Other, with the column and without any of the text, which holds secrets.
Result<JaasEntry> parseJaas(std::string_view text);

}  // namespace brokerscope
