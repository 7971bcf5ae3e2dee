#include "core/base/files/file_byte_source.h"

#include <cerrno>
#include <cstring>
#include <filesystem>

#ifdef _WIN32
#include <fcntl.h>
#include <io.h>
#include <windows.h>
#else
#include <algorithm>
#include <unistd.h>
#endif

namespace brokerscope {
namespace {

#ifdef _WIN32
// The C library's own open would keep a broker from deleting or renaming the segment that is being read.
std::FILE* openForReading(const std::string& path) {
    const HANDLE handle = CreateFileW(std::filesystem::path(path).c_str(), GENERIC_READ,
                                      FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, nullptr, OPEN_EXISTING,
                                      FILE_ATTRIBUTE_NORMAL, nullptr);
    if (handle == INVALID_HANDLE_VALUE) {
        errno = GetLastError() == ERROR_ACCESS_DENIED || GetLastError() == ERROR_SHARING_VIOLATION ? EACCES : ENOENT;
        return nullptr;
    }
    const int file = GetFileType(handle) == FILE_TYPE_DISK
                         ? _open_osfhandle(reinterpret_cast<std::intptr_t>(handle), _O_RDONLY)
                         : -1;
    if (file < 0) {
        CloseHandle(handle);
        return nullptr;
    }
    return _fdopen(file, "rb");
}
std::int64_t seekFile(std::FILE* file, std::int64_t offset, int origin) {
    return _fseeki64(file, offset, origin) == 0 ? _ftelli64(file) : -1;
}
#else
std::FILE* openForReading(const std::string& path) {
    return std::fopen(path.c_str(), "rb");
}
#endif

}  // namespace

Result<std::unique_ptr<FileByteSource>> FileByteSource::open(const std::string& path) {
    std::error_code code;
    const auto kind = std::filesystem::status(path, code).type();
    if (kind == std::filesystem::file_type::directory) {
        return failure(MessageId::FileUnreadable, {path, "it is a folder"});
    }
    if (kind != std::filesystem::file_type::regular && std::filesystem::exists(path, code)) {
        return failure(MessageId::FileUnreadable, {path, "not a regular file"});
    }
    std::unique_ptr<FileByteSource> source(new FileByteSource(path));
    errno = 0;
    source->m_file = {openForReading(path), [](std::FILE* file) { return std::fclose(file); }};
    if (!source->m_file) {
        return failure(MessageId::FileUnreadable, {path, errno != 0 ? std::strerror(errno) : "cannot be opened"});
    }
    std::setvbuf(source->m_file.get(), nullptr, _IONBF, 0);
    source->m_knownSize = source->size().value_or(0);
    return source;
}

Result<std::size_t> FileByteSource::read(std::uint64_t offset, std::span<std::uint8_t> into) const {
    const std::uint64_t known = m_knownSize;
    const auto count = readAt(offset, into);
    if (!count) {
        return count;
    }
    const std::uint64_t end = offset + *count;
    if (*count > 0 && end > known) {
        m_knownSize = end;
    } else if (*count < into.size()) {
        if (const std::uint64_t now = size().value_or(known); now < known) {
            return failure(MessageId::FileShrank, {std::to_string(known), std::to_string(now), m_path});
        }
    }
    return count;
}

#ifdef _WIN32
Result<std::uint64_t> FileByteSource::size() const {
    const std::lock_guard lock(m_mutex);
    const std::int64_t end = seekFile(m_file.get(), 0, SEEK_END);
    if (end < 0) {
        return std::unexpected<Error>(broken());
    }
    return static_cast<std::uint64_t>(end);
}

Result<std::size_t> FileByteSource::readAt(std::uint64_t offset, std::span<std::uint8_t> into) const {
    if (into.empty()) {
        return std::size_t{0};
    }
    const std::lock_guard lock(m_mutex);
    std::clearerr(m_file.get());
    if (seekFile(m_file.get(), static_cast<std::int64_t>(offset), SEEK_SET) < 0) {
        return std::unexpected<Error>(broken());
    }
    const std::size_t count = std::fread(into.data(), 1, into.size(), m_file.get());
    return std::ferror(m_file.get()) == 0 ? Result<std::size_t>(count) : std::unexpected<Error>(broken());
}

std::uint64_t FileByteSource::skipHole(std::uint64_t offset) const {
    return offset;
}
#else
Result<std::uint64_t> FileByteSource::size() const {
    const off_t end = ::lseek(::fileno(m_file.get()), 0, SEEK_END);
    return end >= 0 ? Result<std::uint64_t>(static_cast<std::uint64_t>(end)) : std::unexpected<Error>(broken());
}

Result<std::size_t> FileByteSource::readAt(std::uint64_t offset, std::span<std::uint8_t> into) const {
    std::size_t filled = 0;
    while (filled < into.size()) {
        const ssize_t count = ::pread(::fileno(m_file.get()), into.data() + filled, into.size() - filled,
                                      static_cast<off_t>(offset + filled));
        if (count == 0) {
            break;
        }
        if (count < 0 && errno != EINTR) {
            return std::unexpected<Error>(broken());
        }
        filled += count > 0 ? static_cast<std::size_t>(count) : 0;
    }
    return filled;
}

std::uint64_t FileByteSource::skipHole(std::uint64_t offset) const {
#ifdef SEEK_DATA
    const off_t data = ::lseek(::fileno(m_file.get()), static_cast<off_t>(offset), SEEK_DATA);
    if (data >= 0) {
        return static_cast<std::uint64_t>(data);
    }
    if (errno == ENXIO) {
        return std::max(offset, size().value_or(offset));
    }
#endif
    return offset;
}
#endif

}  // namespace brokerscope
