#include "app/cli/support/input_files.h"

#include "core/base/files/temporary_file.h"

#include <filesystem>

namespace brokerscope {

CaptureFilesOptions captureFilesOptions(const CommandContext& context) {
    CaptureFilesOptions options;
    options.capture.messageLimits = context.limits;
    options.capture.schemas = context.choice();
    options.keyLog = context.connection.keyLog;
    return options;
}

InvestigationOptions investigationOptions(const CommandContext& context, std::set<std::string> groups,
                                          TextLogOptions logs) {
    return {context.choice(), context.limits, std::move(groups), std::move(logs), context.connection.keyLog};
}

Result<std::string> PipeCopies::copy(const std::string& path, PieceReader& pipe, ByteView first) {
    const std::string name = pipeName(path);
    const auto file = TemporaryFile::create();
    if (!file) {
        return std::unexpected(file.error());
    }
    std::uint64_t size = 0;
    for (ByteView chunk = first; !chunk.empty(); chunk = pipe.next()) {
        size += chunk.size();
        if (size > m_context.limits.archiveSize) {
            return failure(MessageId::LimitExceeded,
                           {"archiveSize", std::to_string(size), std::to_string(m_context.limits.archiveSize)});
        }
        if (auto written = (*file)->append(chunk); !written) {
            return std::unexpected(std::move(written.error()));
        }
    }
    if (pipe.hasFailed()) {
        return failure(MessageId::FileUnreadable, {name, "read error"});
    }
    return m_copies.emplace_back(name, *file).path();
}

Result<std::vector<std::string>> PipeCopies::replacePipes(std::vector<std::string> paths) {
    for (std::string& path : paths) {
        if (!isPipePath(path)) {
            continue;
        }
        auto pipe = PieceReader::open(path, m_context.streams.in);
        auto copied = pipe ? copy(path, *pipe, pipe->next()) : std::unexpected(pipe.error());
        if (!copied) {
            return std::unexpected(std::move(copied.error()));
        }
        path = std::move(*copied);
    }
    return paths;
}

}  // namespace brokerscope
