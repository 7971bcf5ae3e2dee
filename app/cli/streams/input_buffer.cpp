#include "app/cli/streams/input_buffer.h"

#include "app/cli/streams/console.h"
#include "app/cli/streams/interruption.h"

#include <algorithm>
#include <cerrno>
#include <ios>
#include <span>

#ifdef _WIN32
#include <io.h>
#include <windows.h>
#else
#include <sys/ioctl.h>
#include <sys/select.h>
#include <unistd.h>
#endif

namespace brokerscope {
namespace {

#ifdef _WIN32
// Polling a pipe would slow it down. Ctrl+C reaches its writer too, whose exit ends the read.
bool isInterruptedWhileWaiting(int /*descriptor*/) {
    return Interruption::isActiveAndAsked();
}

// Older consoles return NUL for every character outside ASCII if they are read as bytes, even with the code page UTF-8.
std::streamsize readFromConsole(HANDLE console, std::span<char> bytes) {
    constexpr std::size_t kMaxBytesPerUnit = 3;
    std::u16string units(bytes.size() / kMaxBytesPerUnit, u'\0');
    DWORD count = 0;
    std::optional<std::string> text;
    if (ReadConsoleW(console, units.data(), static_cast<DWORD>(units.size()), &count, nullptr) != 0) {
        text = textOfConsoleInput({units.data(), count});
    }
    if (!text) {
        errno = EIO;
        return -1;
    }
    std::ranges::copy(*text, bytes.begin());
    return std::ssize(*text);
}

std::streamsize readFromDescriptor(int descriptor, std::span<char> bytes) {
    if (isTerminal(static_cast<StandardStream>(descriptor))) {
        return readFromConsole(reinterpret_cast<HANDLE>(_get_osfhandle(descriptor)), bytes);
    }
    return _read(descriptor, bytes.data(), static_cast<unsigned>(bytes.size()));
}

std::streamsize readableByteCount(int descriptor) {
    const auto handle = reinterpret_cast<HANDLE>(_get_osfhandle(descriptor));
    if (GetFileType(handle) == FILE_TYPE_DISK) {
        return _filelengthi64(descriptor) - _telli64(descriptor);
    }
    DWORD count = 0;
    return PeekNamedPipe(handle, nullptr, 0, nullptr, &count, nullptr) != 0 ? count : 0;
}
#else
// The signal may go to another thread, so it cannot be relied on to end a read. macOS cannot poll() a terminal.
bool isInterruptedWhileWaiting(int descriptor) {
    constexpr int kCheckIntervalUs = 50'000;
    while (Interruption::isActive() && !Interruption::isActiveAndAsked()) {
        fd_set readable;
        FD_ZERO(&readable);
        FD_SET(descriptor, &readable);
        timeval interval{0, kCheckIntervalUs};
        const int ready = ::select(descriptor + 1, &readable, nullptr, nullptr, &interval);
        if (ready > 0 || (ready < 0 && errno != EINTR)) {
            return false;
        }
    }
    return Interruption::isActiveAndAsked();
}

std::streamsize readFromDescriptor(int descriptor, std::span<char> bytes) {
    return ::read(descriptor, bytes.data(), bytes.size());
}

std::streamsize readableByteCount(int descriptor) {
    int count = 0;
    return ::ioctl(descriptor, FIONREAD, &count) == 0 ? count : 0;
}
#endif

}  // namespace

InputBuffer::int_type InputBuffer::underflow() {
    if (isInterruptedWhileWaiting(m_descriptor)) {
        return traits_type::eof();
    }
    std::streamsize count = 0;
    while ((count = readFromDescriptor(m_descriptor, m_bytes)) < 0) {
        if (errno != EINTR) {
            throw std::ios::failure("read error");  // std::istream catches it
        }
    }
    setg(m_bytes.data(), m_bytes.data(), m_bytes.data() + count);
    return count == 0 ? traits_type::eof() : traits_type::to_int_type(m_bytes.front());
}

std::streamsize InputBuffer::showmanyc() {
    return std::max<std::streamsize>(readableByteCount(m_descriptor), 0);
}

}  // namespace brokerscope
