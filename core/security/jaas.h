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
// Comments, /* */ and //, may stand between these. Unlike Java, a missing ";" and an unquoted value
// that is no word are accepted.
struct JaasEntry {
    std::string module;
    std::vector<std::pair<std::string, std::string>> options;
    bool hasSemicolon = false;
    std::vector<std::string> optionsWithoutQuotes = {};  // those whose values need quotes in Java
};

// Errors: Other, with the column and without any of the text, which holds secrets.
Result<JaasEntry> parseJaas(std::string_view text);

}  // namespace brokerscope
