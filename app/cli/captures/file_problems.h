#pragma once

#include "app/cli/support/command_context.h"
#include "core/investigation/topic_files/topic_file_reader.h"

namespace brokerscope {

struct SourceFiles;

// Sinks that print to stderr and raise `status`: to 2 for a file that is unreadable or of no known type, to 1 for
// damage. They borrow both arguments.
FileProblemSinks printFileProblems(const CommandContext& context, int& status);

// All groups that the files have data of. It reads them, and reports no problem.
std::vector<std::string> groupNamesInFiles(const CommandContext& context, const SourceFiles& files);

}  // namespace brokerscope
