#pragma once

#include "core/capture/capture_files.h"
#include "core/capture/logged_connections.h"

namespace brokerscope {

// The exchanges of protocol debug logs (docs/reference/inputs.md). The files are merged by time, because the detectors
// follow a group from one member's log into another's.
class ProtocolLogs : public ExchangeSource {
public:
    // `registry` must outlive it.
    ProtocolLogs(const SchemaRegistry& registry, const CaptureFilesOptions& options)
        : m_options(options), m_connections(registry, options.capture) {}

    // Before the first readMore(). `path` names the file in exchanges.
    void addFile(const std::string& path, std::shared_ptr<const ByteSource> source);

    bool readMore() override;
    void finish() override { m_connections.closeAll(); }
    CaptureOutput take() override { return m_connections.take(); }
    std::optional<Error> error() const override { return m_error; }
    CaptureStatistics statistics() const override;

    // For each file, what was assumed and what was not understood.
    std::vector<std::string> notes() const;

private:
    struct Input {
        std::string path;
        ProtocolLogFile file;
        bool isAtEnd = false;
        std::uint64_t unreadLines = 0;
        std::uint64_t firstUnreadLine = 0;
    };

    bool readChunk(Input& input);

    CaptureFilesOptions m_options;
    std::vector<Input> m_inputs;
    LoggedConnections m_connections;
    std::optional<Error> m_error;
};

}  // namespace brokerscope
