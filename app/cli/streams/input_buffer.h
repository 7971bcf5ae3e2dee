#pragma once

#include <array>
#include <streambuf>

namespace brokerscope {

// Input from a file descriptor whose in_avail() is above 0 when reading would not block. libc++'s std::cin reads single
// bytes and reports none as available. A read error sets the stream's badbit, and an
// Interruption ends the input; on Windows only once the pending read returns. Not thread safe.
class InputBuffer : public std::streambuf {
public:
    explicit InputBuffer(int descriptor) : m_descriptor(descriptor) {}
    InputBuffer(const InputBuffer&) = delete;
    InputBuffer& operator=(const InputBuffer&) = delete;

protected:
    int_type underflow() override;
    std::streamsize showmanyc() override;

private:
    int m_descriptor;
    std::array<char, 65536> m_bytes{};
};

}  // namespace brokerscope
