#include "core/exchange/recording/recording_file.h"

#include "core/base/files/output_kind.h"
#include "core/exchange/recording/recording_fields.h"
#include "core/records/compression/crc.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <utility>

#include <fcntl.h>
#include <sys/stat.h>
#ifdef _WIN32
#include <io.h>
#include <share.h>
#else
#include <sys/file.h>
#include <unistd.h>
#endif

namespace brokerscope {
namespace {

constexpr const char* kOtherRecorder = "another process is recording to it";

#ifdef _WIN32
// Opened by itself alone, which is the lock.
int openedFile(const std::string& path) {
    int file = -1;
    _sopen_s(&file, path.c_str(), _O_RDWR | _O_CREAT | _O_APPEND | _O_BINARY | _O_NOINHERIT, _SH_DENYWR,
             _S_IREAD | _S_IWRITE);
    return file;
}
bool isRefusalOfLock() {
    constexpr unsigned long kSharingViolation = 32;
    return errno == EACCES && _doserrno == kSharingViolation;
}
bool isLocked(int) {
    return true;
}
std::int64_t sizeOfFile(int file) {
    struct _stat64 facts {};
    return _fstat64(file, &facts) == 0 && (facts.st_mode & _S_IFMT) == _S_IFREG ? facts.st_size : -1;
}
int readFile(int file, std::uint8_t* into, std::size_t size) {
    return _lseeki64(file, 0, SEEK_SET) == 0 ? _read(file, into, static_cast<unsigned>(size)) : -1;
}
std::int64_t writeFile(int file, const std::uint8_t* bytes, std::size_t size) {
    return _write(file, bytes, static_cast<unsigned>(std::min<std::size_t>(size, kLargestBlock)));
}
bool cutFile(int file, std::uint64_t size) {
    return _chsize_s(file, static_cast<std::int64_t>(size)) == 0;
}
void makeOwnerOnly(int /*file*/) {}
bool syncFile(int file) {
    return _commit(file) == 0;
}
int closeFile(int file) {
    return _close(file);
}
#else
int openedFile(const std::string& path) {
    return ::open(path.c_str(), O_RDWR | O_CREAT | O_APPEND | O_CLOEXEC | O_NONBLOCK, S_IRUSR | S_IWUSR);
}
bool isRefusalOfLock() {
    return false;
}
bool isLocked(int file) {
    return ::flock(file, LOCK_EX | LOCK_NB) == 0;
}
std::int64_t sizeOfFile(int file) {
    struct stat facts {};
    return ::fstat(file, &facts) == 0 && S_ISREG(facts.st_mode) ? facts.st_size : -1;
}
ssize_t readFile(int file, std::uint8_t* into, std::size_t size) {
    return ::pread(file, into, size, 0);
}
ssize_t writeFile(int file, const std::uint8_t* bytes, std::size_t size) {
    return ::write(file, bytes, size);
}
bool cutFile(int file, std::uint64_t size) {
    return ::ftruncate(file, static_cast<off_t>(size)) == 0;
}
void makeOwnerOnly(int file) {
    ::fchmod(file, S_IRUSR | S_IWUSR);
}
bool syncFile(int file) {
    return ::fsync(file) == 0;
}
int closeFile(int file) {
    return ::close(file);
}
#endif

}  // namespace

Result<RecordingFile> RecordingFile::open(const std::string& path) {
    constexpr OutputKind kRecordingOutput{"a recording",
                                          [](std::string_view start) { return isRecording(asBytes(start)); }};
    if (const auto allowed = checkReplaceable(path, kRecordingOutput); !allowed) {
        return std::unexpected<Error>(allowed.error());
    }
    errno = 0;
    const int file = openedFile(path);
    if (file < 0) {
        return failure(MessageId::FileUnwritable, {path, isRefusalOfLock() ? kOtherRecorder : std::strerror(errno)});
    }
    RecordingFile opened(path, file);
    if (const auto begun = opened.begin(); !begun) {
        return std::unexpected<Error>(begun.error());
    }
    return opened;
}

bool isRecordingLocked(const Error& error) {
    return error.id == MessageId::FileUnwritable && !error.arguments.empty() &&
           error.arguments.back() == kOtherRecorder;
}

RecordingFile::RecordingFile(RecordingFile&& other) noexcept
    : m_path(std::move(other.m_path))
    , m_file(std::exchange(other.m_file, -1))
    , m_marker(other.m_marker)
    , m_size(other.m_size) {}

RecordingFile::~RecordingFile() {
    if (m_file >= 0) {
        closeFile(m_file);
    }
}

Result<void> RecordingFile::begin() {
    const std::int64_t size = sizeOfFile(m_file);
    if (size < 0) {
        return refused("not a regular file");
    }
    if (!isLocked(m_file)) {
        return refused(kOtherRecorder);
    }
    if (size == 0) {
        makeOwnerOnly(m_file);  // an empty file may have been there, as from mktemp or touch
        m_marker = newMarker();
        return append(makeRecordingHead(m_marker));
    }
    ByteBuffer head(kRecordingHeadBytes);
    const auto read = readFile(m_file, head.data(), head.size());
    const std::size_t covered = kRecordingHeadBytes - 4;
    RecordingFields fields(ByteView(head).subspan(kRecordingMagic.size()));
    const auto format = fields.number(2);
    if (read != std::ssize(head) ||
        RecordingFields(ByteView(head).subspan(covered)).number(4) != crc32c(ByteView(head).first(covered))) {
        return refused("the recording's header is corrupt");
    }
    if (format != kRecordingFormat) {
        return refused("the recording has a different format version, " + std::to_string(format));
    }
    std::copy_n(head.begin() + 12, m_marker.size(), m_marker.begin());
    m_size = static_cast<std::uint64_t>(size);
    return {};
}

Result<void> RecordingFile::append(ByteView block) {
    ByteView left = block;
    while (!left.empty()) {
        errno = 0;
        const auto written = writeFile(m_file, left.data(), left.size());
        if (written < 0 && errno == EINTR) {
            continue;
        }
        if (written <= 0) {
            const std::string reason = std::strerror(errno);
            // What cannot be taken back is a torn block, which readers step over.
            static_cast<void>(cutFile(m_file, m_size));
            return refused(reason);
        }
        left = left.subspan(static_cast<std::size_t>(written));
    }
    m_size += block.size();
    return {};
}

Result<void> RecordingFile::truncate(std::uint64_t size) {
    if (!cutFile(m_file, size)) {
        return refused(std::strerror(errno));
    }
    m_size = size;
    return {};
}

Result<void> RecordingFile::sync() {
    if (!syncFile(m_file)) {
        return refused(std::strerror(errno));
    }
    return {};
}

Result<void> RecordingFile::close() {
    const int file = std::exchange(m_file, -1);
    if (file < 0) {
        return {};
    }
    errno = 0;
    const bool isSynced = syncFile(file);
    std::string reason = isSynced ? std::string() : std::strerror(errno);
    errno = 0;
    const bool isClosed = closeFile(file) == 0;
    // What failed first is told, by its own reason.
    reason = isSynced && !isClosed ? std::strerror(errno) : reason;
    return isSynced && isClosed ? Result<void>() : refused(reason);
}

}  // namespace brokerscope
