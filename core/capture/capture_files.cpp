#include "core/capture/capture_files.h"
#include "core/base/files/text_decoder.h"
#include <thread>

#include "core/base/files/file_signature.h"
#include "core/base/files/input_path.h"
#include "core/capture/capture_paths.h"
#include "core/capture/protocol_logs.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

// Small enough to be still in the processor's cache when it is copied into packets and frames.
constexpr std::size_t kCaptureChunkBytes = 131'072;
constexpr std::size_t kPipeProbeBytes = 4096;
constexpr std::chrono::milliseconds kGrowthPause{150};
constexpr std::uint64_t kMaxArchivedKeyLog = 67'108'864;

// A pipe may bring tcpdump's first line on its own.
bool mayBecomeTcpdumpText(ByteView first) {
    return first.size() < kPipeProbeBytes && std::ranges::find(first, 0) == first.end() &&
           exchangeFormatOf(first) == ExchangeFormat::None;
}

}  // namespace

Result<std::unique_ptr<CaptureFiles>>
CaptureFiles::open(const SchemaRegistry& registry, const std::vector<std::string>& paths, CaptureFilesOptions options) {
    std::unique_ptr<CaptureFiles> files(new CaptureFiles(std::move(options)));
    const CaptureFilesOptions& given = files->m_options;
    const Limits& limits = given.capture.messageLimits;
    Result<void> done = paths.empty() ? brokerscope::failure(MessageId::Other, {"no capture file"}) : Result<void>();
    for (const std::string& path : paths) {
        done = done.and_then([&] { return files->addPath(path); });
    }
    if (done && given.pipes.empty()) {
        done = files->openProtocolLogs(registry);
    }
    if (files->m_logs != nullptr) {
        return files;
    }
    done = done.and_then([&] { return files->loadKeyLog(files->m_paths.front()); });
    if (done && given.pipes.empty()) {
        done =
            inCaptureOrder(files->m_paths, limits, given.cancel).transform([&files](std::vector<std::string> ordered) {
                files->m_paths = std::move(ordered);
            });
    }
    if (!done) {
        return std::unexpected(std::move(done.error()));
    }
    if (!given.pipes.empty() || exchangeFormatOf(files->path(), limits, given.cancel) != ExchangeFormat::Recording) {
        auto capture = std::make_unique<CapturePieces>(registry, given.capture,
                                                       [self = files.get()] { return self->nextChunk(); });
        files->m_capture = capture.get();
        files->m_source = std::move(capture);
        return files;
    }
    return openInput(files->path(), limits, given.cancel)
        .and_then([&](const auto& file) { return openExchangeSource(registry, file, given.capture); })
        .transform([&files](std::unique_ptr<ExchangeSource> source) {
            files->m_source = std::move(source);
            return std::move(files);
        });
}

Result<void> CaptureFiles::addPath(const std::string& path) {
    const Limits& limits = m_options.capture.messageLimits;
    if (m_options.pipes.contains(path)) {
        m_paths.push_back(path);
        return {};
    }
    const auto info = inspectInput(path, limits, m_options.cancel);
    if (!info) {
        return std::unexpected(info.error());
    }
    if (const auto& damage = info->damage) {
        Diagnostic diagnostic{Severity::Error, damage->id, damage->arguments, {}, {}};
        if (m_diagnostics.empty() || m_diagnostics.back().arguments != diagnostic.arguments) {
            m_diagnostics.push_back(std::move(diagnostic));
        }
    }
    std::vector<std::string> found{path};
    if (info->isFolder && info->isUnpacked) {
        found = capturesInArchive(path, limits, m_options.cancel);
        const std::size_t all = listArchive(path, limits, m_options.cancel).value_or(std::vector<InputFile>()).size();
        if (found.empty()) {
            return brokerscope::failure(MessageId::FileUnreadable,
                                        {path, info->damage ? info->damage->text() : "the archive has no capture"});
        }
        if (all > found.size()) {
            m_notes.push_back(fmt::format("{}: {} of {} files skipped: not a capture", path, all - found.size(), all));
        }
    }
    for (std::string& one : found) {
        const auto file = openInput(one, limits, m_options.cancel);
        if (!file) {
            return std::unexpected(file.error());
        }
        m_size += (*file)->size().value_or(0);
        m_paths.push_back(std::move(one));
    }
    return {};
}

// Beside a capture or recording they are left out instead.
Result<void> CaptureFiles::openProtocolLogs(const SchemaRegistry& registry) {
    const Limits& limits = m_options.capture.messageLimits;
    std::vector<std::string> logPaths;
    std::vector<std::string> otherPaths;
    bool hasCapture = false;
    for (const std::string& path : m_paths) {
        const ExchangeFormat format = exchangeFormatOf(path, limits, m_options.cancel);
        (format == ExchangeFormat::ProtocolLog ? logPaths : otherPaths).push_back(path);
        hasCapture = hasCapture || (format != ExchangeFormat::ProtocolLog && format != ExchangeFormat::None);
    }
    if (hasCapture || logPaths.empty()) {
        for (const std::string& path : logPaths) {
            m_notes.push_back(path + ": skipped: list a protocol log separately from captures and recordings");
        }
        m_paths = std::move(otherPaths);
        return {};
    }
    auto logs = std::make_unique<ProtocolLogs>(registry, m_options);
    for (const std::string& path : logPaths) {
        auto file = openInput(path, limits, m_options.cancel);
        if (!file) {
            return std::unexpected(std::move(file.error()));
        }
        logs->addFile(path, std::move(*file));
    }
    for (const std::string& path : otherPaths) {
        m_notes.push_back(path + ": skipped: it lists no requests");
    }
    m_paths = std::move(logPaths);
    m_logs = logs.get();
    m_source = std::move(logs);
    return {};
}

Result<void> CaptureFiles::loadKeyLog(const std::string& firstPath) {
    const auto contentOf = [](const auto& file) { return file->bytes(0, kMaxArchivedKeyLog); };
    return KeyLog::forCapture(firstPath, m_options.keyLog).transform([&](KeyLog keys) {
        const Limits& limits = m_options.capture.messageLimits;
        // Beside each capture: under its own name if it is compressed, or with it in the archive.
        std::span<const std::string> paths;
        if (m_options.keyLog.empty()) {
            paths = m_paths;
        }
        for (const std::string& path : paths) {
            if (path != firstPath || inspectInput(path, limits, m_options.cancel).value_or(InputInfo()).isUnpacked) {
                const auto text =
                    openInput(std::string(withoutCompressionSuffix(path)) + ".keylog", limits).and_then(contentOf);
                keys.add(text ? asText(*text) : "");
            }
        }
        m_options.capture.keyLog = std::move(keys);
    });
}

Result<ByteView> CaptureFiles::nextRawChunk() {
    if (const auto pipe = m_options.pipes.find(path()); pipe != m_options.pipes.end()) {
        auto chunk = pipe->second();
        if (m_position > 0) {
            return chunk;
        }
        for (m_buffer.clear(); chunk && !chunk->empty(); chunk = pipe->second()) {
            m_buffer.insert(m_buffer.end(), chunk->begin(), chunk->end());
            if (!mayBecomeTcpdumpText(m_buffer)) {
                break;
            }
        }
        return chunk.transform([this](ByteView) { return ByteView(m_buffer); });
    }
    if (m_file == nullptr) {
        auto file = openInput(path(), m_options.capture.messageLimits, m_options.cancel);
        if (!file) {
            return std::unexpected(std::move(file.error()));
        }
        m_file = std::move(*file);
        m_buffer.resize(kCaptureChunkBytes);
    }
    return m_file->read(m_position, m_buffer).transform([this](std::size_t count) {
        return ByteView(m_buffer).first(count);
    });
}

Result<ByteView> CaptureFiles::nextChunk() {
    for (;;) {
        auto raw = nextRawChunk();
        if (!raw) {
            return raw;
        }
        const ExchangeFormat format = m_position == 0 ? exchangeFormatOf(*raw) : ExchangeFormat::None;
        if (format == ExchangeFormat::TcpdumpText) {
            m_text.emplace();
            m_hasText = true;
        }
        if (m_position == 0 && format == ExchangeFormat::None) {
            TextDecoder decoder;
            const std::string_view text = decoder.decode(asText(*raw).substr(0, kPipeProbeBytes), false);
            if (const auto& error = decoder.error()) {
                return brokerscope::failure(MessageId::FileUnreadable, {path(), error->text()});
            }
            if (text.find(": Flags [") != std::string_view::npos) {
                return brokerscope::failure(MessageId::FileUnreadable,
                                            {path(), "tcpdump text without bytes; run tcpdump with -X or -w"});
            }
        }
        m_position += raw->size();
        m_read += raw->size();
        const bool mayGrow = m_options.follow && m_file != nullptr && m_index + 1 == m_paths.size();
        if (!m_text || (raw->empty() && mayGrow)) {
            return raw;
        }
        const ByteView packets = raw->empty() ? m_text->finish() : m_text->feed(asText(*raw));
        std::ranges::move(m_text->takeDiagnostics(), std::back_inserter(m_diagnostics));
        if (!packets.empty() || raw->empty()) {
            return packets;
        }
    }
}

void CaptureFiles::endFile() {
    if (m_text) {
        const std::string_view caveat = m_text->timeCaveat();
        m_notes.push_back(fmt::format("{}: read as tcpdump text{}{}", path(), caveat.empty() ? "" : "; ", caveat));
    }
    m_text.reset();
    m_file.reset();
    m_position = 0;
}

bool CaptureFiles::readMore() {
    if (m_source->readMore()) {
        return true;
    }
    if (m_capture == nullptr || m_index + 1 == m_paths.size() || error()) {
        return false;
    }
    endFile();
    ++m_index;
    m_capture->nextFile();
    return true;
}

void CaptureFiles::finish() {
    m_source->finish();
    if (std::exchange(m_isFinished, true)) {
        return;
    }
    if (m_logs != nullptr) {
        std::ranges::move(m_logs->notes(), std::back_inserter(m_notes));
        return;
    }
    endFile();
    for (std::size_t i = m_index + 1; i < m_paths.size(); ++i) {
        m_notes.push_back(messageText(MessageId::FileUnreadable, {m_paths[i], "reading stopped in " + path()}));
    }
}

CaptureOutput CaptureFiles::take() {
    CaptureOutput output = m_source->take();
    for (Diagnostic& diagnostic : std::exchange(m_diagnostics, {})) {
        output.diagnostics.push_back({std::move(diagnostic)});
    }
    return output;
}

CaptureStatistics CaptureFiles::statistics() const {
    CaptureStatistics statistics = m_source->statistics();
    statistics.bytes = m_hasText || (m_options.mayGrow && statistics.bytes > 0) ? m_read : statistics.bytes;
    return statistics;
}

void CaptureFiles::readAll(const std::function<bool(CaptureOutput output)>& take) {
    while (!m_options.cancel.isCancelled()) {
        if (m_options.mayGrow) {
            m_options.follow = m_options.mayGrow();
        }
        const bool hasRead = readMore();
        const bool waits = !hasRead && m_options.mayGrow && m_options.follow;
        if (waits) {
            std::this_thread::sleep_for(kGrowthPause);
        }
        const bool hasMore = (hasRead || waits) && !error();
        if (!hasMore) {
            finish();
        }
        if (isRefused() || !take(this->take()) || !hasMore) {
            return;
        }
    }
}

std::optional<Error> CaptureFiles::failure() const {
    auto stopped = error();
    if (stopped && (stopped->id == MessageId::FileUnreadable || stopped->id == MessageId::FileShrank)) {
        return stopped;
    }
    if (!stopped && (!m_isFinished || m_source->statistics().bytes > 0)) {
        return std::nullopt;
    }
    return Error{MessageId::FileUnreadable,
                 {path(), stopped ? stopped->text() : "the file is empty or its header is truncated"},
                 std::nullopt,
                 {}};
}

}  // namespace brokerscope
