#include "app/cli/streams/standard_output.h"

#include "app/cli/streams/console.h"
#include "core/base/files/output_file.h"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <utility>

#ifdef _WIN32
#include <io.h>
#include <windows.h>
#else
#include <unistd.h>
#endif

namespace brokerscope {
namespace {

bool g_continuesWithoutReader = false;

// As POSIX's write(), with EPIPE for a pipe without a reader.
std::streamsize writeToDescriptor(int descriptor, const char* text, std::size_t size) {
#ifdef _WIN32
    constexpr std::size_t kMaxWriteBytes = std::size_t{1} << 20;
    const int taken = _write(descriptor, text, static_cast<unsigned>(std::min(size, kMaxWriteBytes)));
    if (taken < 0 && GetFileType(reinterpret_cast<HANDLE>(_get_osfhandle(descriptor))) == FILE_TYPE_PIPE) {
        errno = EPIPE;
    }
    // A device may take nothing of text that starts with Ctrl+Z, which is then skipped.
    return taken == 0 ? 1 : taken;
#else
    return ::write(descriptor, text, size);
#endif
}

}  // namespace

PipeBuffer::PipeBuffer(int descriptor, std::function<void()> readerGone)
    : m_descriptor(descriptor), m_readerGone(std::move(readerGone)) {
    setp(m_pending.data(), m_pending.data() + m_pending.size());
}

PipeBuffer::~PipeBuffer() {
    PipeBuffer::sync();
}

PipeBuffer::int_type PipeBuffer::overflow(int_type character) {
    if (PipeBuffer::sync() != 0) {
        return traits_type::eof();
    }
    return traits_type::eq_int_type(character, traits_type::eof()) ? traits_type::not_eof(character)
                                                                   : sputc(traits_type::to_char_type(character));
}

// Long texts do not pass through the buffer.
std::streamsize PipeBuffer::xsputn(const char* text, std::streamsize size) {
    if (size <= epptr() - pptr() || size < static_cast<std::streamsize>(m_pending.size())) {
        return std::streambuf::xsputn(text, size);
    }
    return PipeBuffer::sync() == 0 && write(text, static_cast<std::size_t>(size)) ? size : 0;
}

int PipeBuffer::sync() {
    const bool isWritten = write(pbase(), static_cast<std::size_t>(pptr() - pbase()));
    setp(m_pending.data(), m_pending.data() + m_pending.size());
    return isWritten ? 0 : -1;
}

bool PipeBuffer::write(const char* text, std::size_t size) {
    while (m_isOpen && size > 0) {
        const std::streamsize taken = writeToDescriptor(m_descriptor, text, size);
        if (taken >= 0) {
            text += taken;
            size -= static_cast<std::size_t>(taken);
        } else if (errno == EPIPE && m_descriptor == static_cast<int>(StandardStream::Output) &&
                   g_continuesWithoutReader) {
            return true;
        } else if (errno != EINTR) {
            m_isOpen = false;
            if (errno == EPIPE) {
                m_readerGone();
            }
        }
    }
    return size == 0;
}

// Whoever started the program, or Qt, may have made the signal do nothing.
void endByClosedPipe() {
#ifndef _WIN32
    removeUnfinishedOutputs();
    std::signal(SIGPIPE, SIG_DFL);
    std::raise(SIGPIPE);
#endif
}

void continueWithoutReader() {
    g_continuesWithoutReader = true;
#ifndef _WIN32
    std::signal(SIGPIPE, SIG_IGN);
#endif
}

}  // namespace brokerscope
