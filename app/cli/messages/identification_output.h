#pragma once

#include "app/cli/support/command_context.h"
#include "core/capture/identify/encoding_repair.h"
#include "core/capture/identify/identification.h"

#include <string>

namespace brokerscope {

// Prints what `decode` found without a name, in a format of printTree(). Returns the exit status: 1 where nothing was
// identified, or as for a named decode of the best candidate.
int printIdentification(const CommandContext& context, const Identification& found, const std::string& format);

// Prints one decoded message and returns the exit status. Says so if it assumes a protocol type.
int printDecoded(const CommandContext& context, const std::shared_ptr<const ValueTree>& tree, const std::string& format,
                 const EncodingRepairs& repairs = {});

EncodingRepairs candidateRepairs(const CommandContext& context, const Candidate& candidate);

}  // namespace brokerscope
