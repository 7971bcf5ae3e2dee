#pragma once

#include "core/base/files/byte_source.h"

#include <atomic>
#include <cstdio>
#include <memory>
#include <mutex>
#include <string>

namespace brokerscope {

// A regular file, open as long as the source lives: one that is renamed or deleted meanwhile can still be read. A read
// goes past every buffer, so that it sees what another process wrote a moment ago. A read that ends early because the
// file has lost bytes since it was opened or last read is the error FileShrank, so that no reader takes it for the end.
class FileByteSource : public ByteSource {
public:
    // Errors: FileUnreadable with the reason; also for folders, pipes and devices, which have no places to read at.
    static Result<std::unique_ptr<FileByteSource>> open(const std::string& path);

    Result<std::uint64_t> size() const override;
    Result<std::size_t> read(std::uint64_t offset, std::span<std::uint8_t> into) const override;
    std::uint64_t skipHole(std::uint64_t offset) const override;
    const std::string& path() const { return m_path; }

private:
    explicit FileByteSource(std::string path) : m_path(std::move(path)) {}
    Result<std::size_t> readAt(std::uint64_t offset, std::span<std::uint8_t> into) const;
    Error broken() const { return {MessageId::FileUnreadable, {m_path, "read error"}, std::nullopt, {}}; }

    std::string m_path;
    mutable std::atomic<std::uint64_t> m_knownSize = 0;  // the file has been at least this long
    mutable std::mutex m_mutex;                          // on Windows, where the stream has one position to read at
    std::unique_ptr<std::FILE, int (*)(std::FILE*)> m_file{nullptr, nullptr};
};

}  // namespace brokerscope
