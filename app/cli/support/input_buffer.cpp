#include "app/cli/support/input_buffer.h"

#ifndef _WIN32
#include <cerrno>
#include <ios>
#include <sys/ioctl.h>
#include <unistd.h>

namespace brokerscope {

InputBuffer::int_type InputBuffer::underflow() {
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
