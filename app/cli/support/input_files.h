#pragma once

#include "app/cli/streams/piece_reader.h"
#include "app/cli/support/command_context.h"
#include "core/base/files/input_path.h"
#include "core/base/files/pipe_spool.h"
#include "core/capture/capture_files.h"
#include "core/investigation/investigate_files.h"

#include <list>
#include <string>
#include <vector>

namespace brokerscope {

// The limits, definitions and key log of the global options.
CaptureFilesOptions captureFilesOptions(const CommandContext& context);
InvestigationOptions investigationOptions(const CommandContext& context, std::set<std::string> groups = {},
                                          TextLogOptions logs = {});

// Copies of pipes in temporary files, for readers that need a whole file. Their paths are valid while it lives.
// `context` must outlive it. Not thread safe.
class PipeCopies {
public:
    explicit PipeCopies(const CommandContext& context) : m_context(context) {}

    // The path of a copy of `first` and the rest of the pipe. Errors: FileUnreadable, FileUnwritable, LimitExceeded.
    Result<std::string> copy(const std::string& path, PieceReader& pipe, ByteView first);
    // The same paths, with those of copies for the pipes among them.
    Result<std::vector<std::string>> replacePipes(std::vector<std::string> paths);

private:
    const CommandContext& m_context;
    std::list<NamedInput> m_copies;
};

}  // namespace brokerscope
