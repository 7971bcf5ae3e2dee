#pragma once

#include "core/base/diagnostic.h"

#include <string>
#include <string_view>

namespace brokerscope {

// The text in a terminal's colour for that severity; a note has none.
std::string inColourOf(Severity severity, std::string_view text);

}  // namespace brokerscope
