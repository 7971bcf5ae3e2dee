#pragma once

#include "app/cli/support/command_context.h"
#include "core/base/notation/notation_reading.h"

#include <span>
#include <string>

namespace brokerscope {

// The possible readings of the bytes that `decode` is given: as words of the command line, or in a file ("-": standard
// input), which is text or binary unless `isText`. Errors: those of readInput() and readNotation(); Other where there
// are both or neither.
Result<NotationReadings> readDecodeInput(const CommandContext& context, std::span<const std::string> words,
                                         const std::string& file, bool isText);

}  // namespace brokerscope
