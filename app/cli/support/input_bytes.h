#pragma once

#include "app/cli/support/command_context.h"

#include <string_view>

namespace brokerscope {

// The bytes of a text in any notation, for a command that cannot rank readings: plain hex, else the most usual one.
// A configuration has quoted passwords, which would be printed as bytes. Errors: Other, without any of the text.
Result<void> refuseConfigText(std::string_view text);

// Prints the notation unless it is hex and nothing else, and names the other readings. Errors: as readNotation().
Result<ByteBuffer> readBytesText(const CommandContext& context, std::string_view text);

}  // namespace brokerscope
