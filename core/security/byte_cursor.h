#pragma once

#include "core/base/bytes.h"

namespace brokerscope {

// Reads big-endian fields of key stores and TLS messages. After a read beyond the end every read gives zero or no
// bytes, and ok() is false. Borrows the bytes.
class ByteCursor {
public:
    explicit ByteCursor(ByteView bytes) : m_rest(bytes) {}

    ByteView take(std::uint64_t size) {
        m_ok = m_ok && size <= m_rest.size();
        const ByteView taken = m_rest.first(m_ok ? static_cast<std::size_t>(size) : 0);
        m_rest = m_rest.subspan(taken.size());
        return taken;
    }
    std::uint64_t number(std::size_t size) {
        std::uint64_t value = 0;
        for (const std::uint8_t byte : take(size)) {
            value = value << 8U | byte;
        }
        return value;
    }
    // The bytes behind a length of `lengthSize` bytes.
    ByteView sized(std::size_t lengthSize) { return take(number(lengthSize)); }

    ByteView rest() const { return m_rest; }
    bool ok() const { return m_ok; }

private:
    ByteView m_rest;
    bool m_ok = true;
};

}  // namespace brokerscope
