#include "app/cli/support/input_buffer.h"

#include "app/cli/support/interruption.h"

#ifndef _WIN32
#include <cerrno>
#include <ios>
#include <sys/ioctl.h>
#include <sys/select.h>
#include <unistd.h>

namespace brokerscope {
namespace {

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

}  // namespace

InputBuffer::int_type InputBuffer::underflow() {
    if (isInterruptedWhileWaiting(m_descriptor)) {
        return traits_type::eof();
    }
    ssize_t count = 0;
    while ((count = ::read(m_descriptor, m_bytes.data(), m_bytes.size())) < 0) {
        if (errno != EINTR) {
            throw std::ios::failure("read error");  // std::istream catches it
        }
    }
    setg(m_bytes.data(), m_bytes.data(), m_bytes.data() + count);
    return count == 0 ? traits_type::eof() : traits_type::to_int_type(m_bytes.front());
}

std::streamsize InputBuffer::showmanyc() {
    int count = 0;
    return ::ioctl(m_descriptor, FIONREAD, &count) == 0 && count > 0 ? count : 0;
}

}  // namespace brokerscope
#endif
