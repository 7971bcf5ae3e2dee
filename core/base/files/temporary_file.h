#pragma once

#include "core/base/files/byte_source.h"

#include <filesystem>
#include <fstream>
#include <memory>
#include <mutex>

namespace brokerscope {

// Bytes on disk that only this process can reach, in the system's temporary folder (TMPDIR). Where the system allows
// it the file has no name, so that a crash leaves nothing behind. Thread safe.
class TemporaryFile : public ByteSource {
public:
    // Errors: FileUnwritable.
    static Result<std::shared_ptr<TemporaryFile>> create();
    ~TemporaryFile() override;
    TemporaryFile(const TemporaryFile&) = delete;
    TemporaryFile& operator=(const TemporaryFile&) = delete;

    // Errors: FileUnwritable.
    Result<void> append(ByteView bytes);
    void appendZeros(std::uint64_t count);  // as a hole

    Result<std::uint64_t> size() const override;
    Result<std::size_t> read(std::uint64_t offset, std::span<std::uint8_t> into) const override;

private:
    TemporaryFile() = default;

    std::filesystem::path m_folder;
    bool m_hasName = false;
    mutable std::mutex m_mutex;
    mutable std::fstream m_file;
    std::uint64_t m_size = 0;  // with a hole at the end, which the file lacks
};

}  // namespace brokerscope
