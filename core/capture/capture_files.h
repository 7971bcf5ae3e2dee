#pragma once

#include "core/base/cancel_token.h"
#include "core/base/strings/written_time.h"
#include "core/capture/exchange_source.h"
#include "core/capture/packets/tcpdump_text.h"

#include <map>
#include <string>
#include <vector>

namespace brokerscope {

class ProtocolLogs;

struct CaptureFilesOptions {
    CaptureOptions capture;   // its key log is replaced
    std::string keyLog = {};  // empty: SSLKEYLOGFILE, and each path with ".keylog"
    bool follow = false;      // the last file may grow
    CancelToken cancel = {};
    // Those of the paths that are read once, as their bytes come. With any, the paths keep their order.
    std::map<std::string, CapturePieces::Next> pipes = {};
    // For the times of protocol logs, as in TextLogOptions.
    ZoneOffset logZone = {};
    std::string logZoneName = "UTC";
    std::int64_t logNowMs = 0;
    // While it returns true, readAll() waits at the end of the last file.
    std::function<bool()> mayGrow = {};
};

// The exchanges at the paths that a user gave: one recording, protocol logs, or captures and tcpdump text as one
// stream; compressed or in archives too. Both programs read all such files through it. Not thread safe.
class CaptureFiles : public ExchangeSource {
public:
    // `registry` must outlive it. Errors: those of openInput(), inCaptureOrder() and openExchangeSource(); BadConfig.
    static Result<std::unique_ptr<CaptureFiles>>
    open(const SchemaRegistry& registry, const std::vector<std::string>& paths, CaptureFilesOptions options);

    bool readMore() override;
    void finish() override;
    CaptureOutput take() override;
    std::optional<Error> error() const override { return m_source->error(); }
    CaptureStatistics statistics() const override;

    // Reads and finishes, unless it is cancelled or `take` returns false.
    void readAll(const std::function<bool(CaptureOutput output)>& take);
    // Why the present file cannot be read on, with its path; after finish() also that all files were empty.
    std::optional<Error> failure() const;
    // That failure came before the first byte was understood.
    bool isRefused() const { return failure() && m_source->statistics().bytes == 0; }

    const std::string& path() const { return m_paths[m_index]; }  // of the present file
    std::uint64_t size() const { return m_size; }                 // of all files, unpacked; without pipes
    // What was assumed or left out, as messages; complete after finish().
    const std::vector<std::string>& notes() const { return m_notes; }

private:
    explicit CaptureFiles(CaptureFilesOptions options) : m_options(std::move(options)) {}

    Result<void> addPath(const std::string& path);
    Result<void> openProtocolLogs(const SchemaRegistry& registry);
    Result<void> loadKeyLog(const std::string& firstPath);
    Result<ByteView> nextRawChunk();
    Result<ByteView> nextChunk();
    void endFile();

    CaptureFilesOptions m_options;
    std::vector<std::string> m_paths;
    std::size_t m_index = 0;
    std::shared_ptr<const ByteSource> m_file;  // null: not open yet, or a pipe
    std::uint64_t m_position = 0;
    ByteBuffer m_buffer;
    std::optional<TcpdumpText> m_text;  // of the present file
    std::unique_ptr<ExchangeSource> m_source;
    CapturePieces* m_capture = nullptr;  // m_source, if that is a capture
    ProtocolLogs* m_logs = nullptr;      // likewise
    std::vector<Diagnostic> m_diagnostics;
    std::vector<std::string> m_notes;
    std::uint64_t m_size = 0;
    std::uint64_t m_read = 0;
    bool m_hasText = false;
    bool m_isFinished = false;
};

}  // namespace brokerscope
