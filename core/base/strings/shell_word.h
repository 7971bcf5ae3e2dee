#pragma once

#include <string>
#include <string_view>

namespace brokerscope {

// The text as one word of a POSIX shell: quoted, unless that is needless.
std::string shellWord(std::string_view text);

// A peer's text as one argument of a suggested command, for POSIX shells, cmd.exe and PowerShell alike. Empty: it would
// be read as an option, or needs quoting that differs between them.
std::string suggestedArgument(std::string_view text);

}  // namespace brokerscope
